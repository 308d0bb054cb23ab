import { test } from "vitest";
import { generateSection } from "./generated-sections.ts";
import { allPages, checkGeneratedSections } from "./pages.ts";

// The list of shortcuts comes from the running editor, so an e2e test checks it. A slow test checks the measurements.
const checkedElsewhere = ["docs/README.md", "docs/reference/shortcuts.md", "docs/reference/measurements.md"];

test.each(allPages.filter((page) => !checkedElsewhere.includes(page)))(
  "the generated sections of %s are current",
  (page) => checkGeneratedSections(page, (name) => generateSection(page, name)),
);
