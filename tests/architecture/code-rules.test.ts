import { describe, expect, it } from "vitest";
import { acceptedCode, rejectedCode } from "./code-examples.ts";
import { codeRules } from "./code-rules.ts";

function checkCode(file: string, text: string): readonly string[] {
  return codeRules
    .filter((rule) => rule.appliesTo(file))
    .flatMap((rule) => rule.check(file, text).map(({ message }) => message));
}

describe("the code rules", () => {
  it.each(rejectedCode)("reject in %s: %s", (file, code, message) => {
    expect(checkCode(file, `\n${code}\n`)).toContainEqual(expect.stringContaining(message));
  });

  it.each(acceptedCode)("accept in %s: %s", (file, code) => {
    expect(checkCode(file, `${code}\n`)).toEqual([]);
  });
});
