import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { InvalidInputError } from "./cli-errors.ts";
import { writeOutput } from "./write-output.ts";

let folder = "";
const inFolder = (name: string) => join(folder, name);
const contentOf = (name: string) => readFileSync(inFolder(name), "utf8");

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-output-"));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe("writeOutput", () => {
  test("overwrites a file only with force, and leaves no temporary files", () => {
    writeOutput(inFolder("a.md"), "first", false);
    expect(() => writeOutput(inFolder("a.md"), "second", false)).toThrow(InvalidInputError);
    expect(contentOf("a.md")).toBe("first");
    writeOutput(inFolder("a.md"), "second", true);
    expect(contentOf("a.md")).toBe("second");
    expect(readdirSync(folder)).toEqual(["a.md"]);
  });

  test("preserves permissions, symbolic links, and hard links", () => {
    writeFileSync(inFolder("real.md"), "old and longer");
    chmodSync(inFolder("real.md"), 0o640);
    symlinkSync("real.md", inFolder("by-name.md"));
    writeOutput(inFolder("by-name.md"), "new", true);
    expect(lstatSync(inFolder("by-name.md")).isSymbolicLink()).toBe(true);
    expect(contentOf("real.md")).toBe("new");
    expect(statSync(inFolder("real.md")).mode & 0o777).toBe(0o640);

    linkSync(inFolder("real.md"), inFolder("second-name.md"));
    writeOutput(inFolder("real.md"), "newer", true);
    expect(contentOf("second-name.md")).toBe("newer");

    symlinkSync("to-come.md", inFolder("ahead.md"));
    writeOutput(inFolder("ahead.md"), "come", true);
    expect(contentOf("to-come.md")).toBe("come");
  });

  test("writes to a device, and fails for a directory, a full disk, or a missing directory", () => {
    writeOutput("/dev/null", "anything", false);
    mkdirSync(inFolder("taken"));
    expect(() => writeOutput(inFolder("taken"), "x", true)).toThrow(/can't write the file \(EISDIR\)/);
    expect(() => writeOutput("/dev/full", "x", true)).toThrow(/the disk is full \(ENOSPC\)/);
    expect(() => writeOutput(inFolder("no/such/folder.md"), "x", false)).toThrow(/can't write the file \(ENOENT\)/);
  });
});
