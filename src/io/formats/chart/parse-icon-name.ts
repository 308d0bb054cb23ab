import { splitWords } from "#src/core/component-api/names/name-table.ts";
import type { PatternTable } from "../../import/collections.ts";

/** The long names in icon sets, and the short ones that the name table has. */
const longNames: PatternTable = [
  [/simple storage service.*/, "S3"],
  [/simple queue service.*/, "SQS"],
  [/simple notification service.*/, "SNS"],
  [/simple email service.*/, "SES"],
  [/elastic container service.*/, "ECS"],
  [/elastic container registry.*/, "ECR"],
  [/elastic kubernetes service.*/, "EKS"],
  [/elastic file system.*/, "EFS"],
  [/elastic block store.*/, "EBS"],
  [/managed streaming for.*/, "MSK"],
  [/open search service.*/, "OpenSearch"],
  [/\bauto scaling$/, "auto scaling group"],
  [/\b(\w+)dotjs\b/, "$1.js"],
  [/\bapache(?=\w)/, ""],
];

/** Converts an icon's ID, path, or URL to words, such as "logos:aws-s3" to "amazon s3". */
export function parseIconName(icon: string): string {
  const path = icon.slice(0, 500).replace(/[?#].*/, "");
  const file = path.split(/[/:]|%2F/i).at(-1) ?? "";
  const words = splitWords(file.replace(/\.(?:svg|png|jpe?g|webp|gif)/gi, "").replace(/%[\da-f]{2}/gi, " "))
    .filter((word) => !/^(?:icons?|logo|original|plain|wordmark|light|dark|bg|arch|res|color|\d+(?:px|x))$/.test(word))
    .join(" ");
  return longNames.reduce((text, [long, short]) => text.replace(long, short), words);
}
