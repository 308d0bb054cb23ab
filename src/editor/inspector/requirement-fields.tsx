export { RequirementFields } from "#src/editor/shared/requirement-fields.tsx";
