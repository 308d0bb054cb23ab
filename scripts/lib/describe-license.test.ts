import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { describeLicense } from "./describe-license.mjs";
import { root } from "./processes.mjs";

const describeInstalled = (name: string): string => describeLicense(join(root, "node_modules", name));

function describeManifest(manifest: object): string {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-license-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "sample", version: "1.0.0", ...manifest }));
  return describeLicense(folder);
}

test("includes a package's NOTICE file after its license", () => {
  expect(describeInstalled("dexie")).toMatch(/Apache License.*NOTICE:\s+`+\nDexie\.js/s);
});

test("says where to get a package's source", () => {
  expect(describeInstalled("elkjs")).toContain("Source: [https://github.com/kieler/elkjs]");
});

test.each(["aws-icons", "@likec4/icons", "react-remove-scroll-bar"])("gives the MIT text for %s", (name) => {
  expect(describeInstalled(name)).toContain("Permission is hereby granted");
});

test("credits only the author that a package without a license file names", () => {
  const section = describeManifest({ license: "MIT", author: "Sample project <sample@example.com>" });
  expect(section).toContain("It names Sample project as its author.");
  expect(section).not.toMatch(/^Copyright|Plimsoll/m);
});

test.each([
  "a/b",
  "github:a/b",
  "git@github.com:a/b.git",
  "git://github.com/a/b.git",
  { url: "git+ssh://git@github.com/a/b.git" },
])("converts the repository %j to a web URL", (repository) => {
  expect(describeManifest({ license: "MIT", repository })).toContain("Source: [https://github.com/a/b]");
});

test("fails if a package has no license text", () => {
  expect(() => describeManifest({ license: "BSD-2-Clause" })).toThrow("Can't bundle sample");
});
