import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readText } from "./icon-sets.mjs";

/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {string} [license]
 * @property {string | { name: string }} [author]
 * @property {string | { url: string }} [repository]
 * @property {string} [homepage]
 */

/**
 * The standard texts, without a copyright line, for packages that name a license but don't ship it.
 * @type {ReadonlyMap<string | undefined, () => string>}
 */
const standardTexts = new Map([
  ["MIT", () => readText("LICENSE").replace(/^Copyright .*\s+/m, "")],
  ["CC0-1.0", () => readText("node_modules/simple-icons/LICENSE.md")],
]);

/**
 * Returns a package's section of the license file, in Markdown. Throws if there's no license text for it.
 * @param {string} folder the package's absolute path
 * @param {Readonly<Record<string, readonly string[]>>} [remarks] additional paragraphs, by package name
 * @returns {string}
 */
export function describeLicense(folder, remarks = {}) {
  /** @type {Manifest} */
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const { name, version, license = "see the text" } = manifest;
  const source = sourceUrlOf(manifest);
  const texts = readFiles(folder, /^(?:licen[cs]e|copying)/i);
  const notices = readFiles(folder, /^notice/i);
  const paragraphs = [
    `## ${name} - ${version} (${license})`,
    ...(source === undefined ? [] : [`Source: [${source}](${source})`]),
    ...(remarks[name] ?? []),
    ...(texts.length > 0 ? texts.map(toCodeBlock) : describeStandardText(manifest)),
    ...notices.flatMap((notice) => ["NOTICE:", toCodeBlock(notice)]),
  ];
  return paragraphs.join("\n\n");
}

/**
 * @param {string} folder
 * @param {RegExp} pattern
 * @returns {string[]} the text of each matching file that isn't empty
 */
function readFiles(folder, pattern) {
  const files = readdirSync(folder, { withFileTypes: true }).filter((file) => file.isFile() && pattern.test(file.name));
  const texts = files.map(({ name }) => readFileSync(join(folder, name), "utf8"));
  return texts.filter((text) => text.trim() !== "");
}

/**
 * @param {Manifest} manifest
 * @returns {string[]} paragraphs
 */
function describeStandardText({ name, license, author }) {
  const text = standardTexts.get(license)?.();
  if (text === undefined)
    throw new Error(`Can't bundle ${name}, because it has no license text. Add one for ${license} to standardTexts.`);
  const authorName = typeof author === "string" ? author.replace(/\s*[<(].*/, "") : author?.name;
  const credit = authorName === undefined ? "" : ` It names ${authorName} as its author.`;
  return [`The package has no license file.${credit} This is the standard text of its license:`, toCodeBlock(text)];
}

/**
 * Converts the Git URLs and shorthands that npm allows to a web URL.
 * @param {Manifest} manifest
 * @returns {string | undefined}
 */
function sourceUrlOf({ repository, homepage }) {
  const url = typeof repository === "string" ? repository : repository?.url;
  if (url === undefined) return homepage;
  return url
    .replace(/^(?:github:)?(?=[\w.-]+\/[\w.-]+$)/, "https://github.com/")
    .replace(/^git@([^:]+):/, "https://$1/")
    .replace(/^(?:git\+)?(?:https?|git|ssh):\/\/(?:git@)?/, "https://")
    .replace(/\.git$/, "");
}

/**
 * Keeps a text's own headings and lists from becoming part of the file's structure.
 * @param {string} text
 * @returns {string}
 */
function toCodeBlock(text) {
  const fence = "````";
  return [fence, text.replaceAll("\r\n", "\n").replace(/^\n+|\s+$/g, ""), fence].join("\n");
}
