import { test } from "vitest";
import { fiveComponents, realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { compareCommands } from "./support/compare-commands.ts";

test.each([fiveComponents, ...realisticDesigns])("analyze $id", ({ fileName, text }) =>
  compareCommands(`analyze ${fileName}`, { [fileName]: text }),
);
