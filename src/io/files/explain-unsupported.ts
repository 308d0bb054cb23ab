import type { Problem } from "#src/core/design/document.ts";
import { readableFormats } from "../formats/formats.ts";
import { createLineCounter } from "../import/line-counter.ts";
import { designDescription } from "../text-syntax/parse-pasted-text.ts";

interface NearMiss {
  /** The file matches if every pattern does. The first pattern locates the line. */
  readonly patterns: readonly [RegExp, ...RegExp[]];
  readonly description: string;
  readonly expected: string;
  /** True if a reader could mistake the file for its own format. */
  readonly isLookalike?: true;
}

const cloudFormationAdvice = 'the diagram from "npx @mhlabs/cfn-diagram draw.io -t TEMPLATE"';
const azureAdvice = "a diagram of the deployment, such as a draw.io file with Azure icons, or traces of its services";

/** Formats that Plimsoll recognizes and can't read. */
const nearMisses: readonly NearMiss[] = [
  {
    patterns: [/\{\{-?\s*(?:\.Values|\.Release|\.Chart|include |template |if |range |with |define )/],
    description: "a Helm template, which isn't rendered yet",
    expected: 'the output of "helm template CHART"',
  },
  {
    patterns: [/^apiVersion: *["']?v[12]\b/m, /^name:/m, /^version:/m],
    description: "a Helm chart, which isn't rendered yet",
    expected: 'the output of "helm template CHART"',
  },
  {
    patterns: [/^service:/m, /^provider:/m, /^(?:functions|frameworkVersion|resources|plugins):/m],
    description: "a Serverless Framework file, which Plimsoll can't read",
    expected: `${cloudFormationAdvice}, for the template that "serverless package" writes`,
    isLookalike: true,
  },
  {
    patterns: [
      /^(?:\s|(?:\/\/|#).*\n|\/\*(?:[^*]|\*(?!\/))*\*\/){0,999}(?:strict +)?(?:di)?graph(?: +\w+| *"[^"\n]*")?\s*\{/i,
    ],
    description: "a Graphviz DOT graph, which Plimsoll can't read",
    expected: 'the diagram from "graphviz2drawio FILE"',
    isLookalike: true,
  },
  {
    patterns: [/"(?:localEndpoint|remoteEndpoint|binaryAnnotations)"\s*:/, /"traceId"\s*:/],
    description: "a Zipkin trace, which Plimsoll can't read",
    expected: "OTLP JSON, which an OpenTelemetry Collector with the zipkin receiver and the file exporter writes",
  },
  {
    patterns: [/^\s*\{/, /"\$schema"\s*:\s*"[^"\n]{0,200}deploymentTemplate\.json/i],
    description: "an Azure Resource Manager (ARM) template, which Plimsoll can't read",
    expected: azureAdvice,
    isLookalike: true,
  },
  {
    patterns: [/^(?:resource \w+ '[\w./]+@[\w-]+'|module \w+ '[^'\n]+') (?:existing )?=/m],
    description: "a Bicep file, which Plimsoll can't read",
    expected: azureAdvice,
    isLookalike: true,
  },
  {
    patterns: [/\b(?:Transform|Type)"?: *["']?AWS::Serverless\b/],
    description: "an AWS SAM (CloudFormation) template, which Plimsoll can't read",
    expected: cloudFormationAdvice,
  },
  {
    patterns: [/^[ \t]*(?:(?:resource|data) +"[\w-]+" +"|(?:module|provider|variable) +"[\w-]+" *\{|terraform *\{)/m],
    description: "Terraform source inside other text",
    expected: "only the source, or its .tf file or folder",
  },
  {
    patterns: [/AWSTemplateFormatVersion|\bType"?: *["']?AWS::\w+::/],
    description: "a CloudFormation template, which Plimsoll can't read",
    expected: cloudFormationAdvice,
  },
  {
    patterns: [designDescription],
    description: "a description of a design's results, which can't be opened as a design",
    expected: "a design file or a text syntax file. To get either, open the design and choose Share > Design file",
  },
];

const matches = ({ patterns }: NearMiss, text: string): boolean => patterns.every((pattern) => pattern.test(text));

export const findNearMiss = (text: string): NearMiss | undefined => nearMisses.find((miss) => matches(miss, text));

export const isLookalike = (text: string): boolean =>
  nearMisses.some((miss) => miss.isLookalike && matches(miss, text));

/** Names a file, or standard input, at the start of an error. */
export const subjectOf = (name: string): string => (name === "-" ? "The input" : `"${name}"`);

/** Explains in one sentence why a text file can't be imported, and what to use instead. */
export function explainUnsupported(name: string, text: string, isFromFolder: boolean): Problem {
  const subject = subjectOf(name);
  const nearMiss = findNearMiss(text);
  if (nearMiss !== undefined) {
    const line = createLineCounter(text)(text.search(nearMiss.patterns[0]));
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
