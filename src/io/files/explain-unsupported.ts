import type { Problem } from "#src/core/design/document.ts";
import { readableFormats } from "../formats/formats.ts";
import { designDescription } from "../text-syntax/parse-pasted-text.ts";

interface NearMiss {
  /** The file matches if every pattern does. The first pattern locates the line. */
  readonly patterns: readonly [RegExp, ...RegExp[]];
  readonly description: string;
  readonly expected: string;
}

/** Files that one command turns into a supported format. */
const nearMisses: readonly NearMiss[] = [
  {
    patterns: [/\{\{-?\s*(?:\.Values|\.Release|\.Chart|include |template |if |range |with |define )/],
    description: "a Helm template, which isn't rendered yet",
    expected: 'the output of "helm template CHART"',
  },
  {
    patterns: [/^apiVersion: *["']?v[12]\b/m, /^(?:appVersion|dependencies|description):/m, /^version:/m],
    description: "a Helm chart, which isn't rendered yet",
    expected: 'the output of "helm template CHART"',
  },
  {
    patterns: [/^kind: *Kustomization\b|^resources: *\n *- \S+\.ya?ml/m],
    description: "a Kustomize overlay, which isn't rendered yet",
    expected: 'the output of "kubectl kustomize FOLDER"',
  },
  {
    patterns: [/^[ \t]*(?:(?:resource|data) +"[\w-]+" +"|(?:module|provider|variable) +"[\w-]+" *\{|terraform *\{)/m],
    description: "Terraform source code, whose values aren't resolved yet",
    expected: 'the output of "terraform show -json", for the state or a saved plan',
  },
  {
    patterns: [/AWSTemplateFormatVersion|\bType"?: *["']?AWS::\w+::/],
    description: "a CloudFormation template, which Plimsoll can't read",
    expected: "a diagram of the stack, such as a draw.io file with AWS icons, or traces of its services",
  },
  {
    patterns: [designDescription],
    description: "a description of a design's results, which can't be opened as a design",
    expected: "a design file or a text syntax file. To get either, open the design and choose Share > Design file",
  },
];

export function findNearMiss(text: string): NearMiss | undefined {
  return nearMisses.find(({ patterns }) => patterns.every((pattern) => pattern.test(text)));
}

/** Explains in one sentence why a text file can't be imported, and what to use instead. */
export function explainUnsupported(name: string, text: string, isFromFolder: boolean): Problem {
  const subject = name === "-" ? "The input" : `"${name}"`;
  const nearMiss = findNearMiss(text);
  if (nearMiss !== undefined) {
    const line = text.slice(0, text.search(nearMiss.patterns[0])).split("\n").length;
    const { description, expected } = nearMiss;
    return { code: "syntax", path: "$", message: `${subject} is ${description}.`, expected, line };
  }
  const titles = readableFormats.map(({ title }) => title).sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
  const message = text.trim() === "" ? `${subject} is empty.` : `${subject} isn't in a supported format.`;
  return {
    code: /^\s*[{[]/.test(text) ? "shape" : "syntax",
    path: "$",
    message: isFromFolder ? "No file in the folder has a supported format." : message,
    expected: `a Plimsoll design, a sketch such as "users 1k/s -> api -> postgres", or one of these formats: ${titles.join(", ")}`,
  };
}
