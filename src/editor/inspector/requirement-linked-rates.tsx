export { RateLink } from "#src/editor/shared/rate-link.tsx";
