import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./processes.mjs";

/**
 * @typedef {{ width: number, height: number, body: string }} Artwork
 * @typedef {{ id: string, title: string, read: () => Artwork | Promise<Artwork> }} Icon
 */

export const readText = (/** @type {string} */ path) => readFileSync(join(root, path), "utf8");
const readJson = (/** @type {string} */ path) => JSON.parse(readText(path));

/** @returns {Record<string, string[]>} product names by icon ID */
const readProducts = () => readJson("src/io/logos/logo-products.json");

function listNames(/** @type {string} */ folder, /** @type {string} */ extension) {
  const files = readdirSync(join(root, folder)).filter((file) => file.endsWith(extension) && file !== "index.js");
  return files.map((file) => file.slice(0, -extension.length)).sort();
}

/** Replaces classes and styles with attributes. In an export, a style sheet would apply to the whole image. */
function inlineStyles(/** @type {string} */ svg) {
  const sheets = [...svg.matchAll(/<style[^>]*>(.*?)<\/style>/gs)].map(([, sheet]) => sheet).join("");
  const rules = [...sheets.matchAll(/([^{}]+)\{([^}]*)\}/g)];
  return svg.replace(/<style[^>]*>.*?<\/style>/gs, "").replace(/<\w+ [^>]*\b(?:class|style)="[^>]*>/g, (tag) => {
    const attributes = new Map([...tag.matchAll(/([\w:-]+)="([^"]*)"/g)].map(([, key, value]) => [key, value]));
    const classes = (attributes.get("class") ?? "").split(" ").map((name) => `.${name}`);
    const matching = rules.filter(([, selectors = ""]) => selectors.split(",").some((one) => classes.includes(one)));
    const declarations = [...matching.map((rule) => rule[2]), attributes.get("style")].join(";");
    for (const [, key, value] of declarations.matchAll(/([\w-]+):([^;]+)/g)) attributes.set(key, value);
    const kept = [...attributes].filter(([key]) => key !== "class" && key !== "style");
    const text = kept.map(([key, value]) => ` ${key}="${value}"`).join("");
    return tag.replace(/ .*?(?=\/?>$)/s, () => text);
  });
}

/** Several icons share one document, so their element IDs must differ. */
function withUniqueIds(/** @type {string} */ svg, /** @type {string} */ iconId) {
  const names = [...svg.matchAll(/ id="([^"]*)"/g)].map(([, name]) => name);
  const prefix = iconId.replace(":", "-");
  let count = 0;
  return svg
    .replace(/(url\(#|href="#)([^")]*)/g, (_, start, name) => `${start}${prefix}_${names.indexOf(name)}`)
    .replace(/ id="[^"]*"/g, () => ` id="${prefix}_${count++}"`);
}

/** @returns {Artwork} */
function parseSvg(/** @type {string} */ svg, /** @type {string} */ id) {
  const [, attributes = "", content = ""] = /^<svg([^>]*)>(.*)<\/svg>/s.exec(svg) ?? [];
  const [, width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(attributes) ?? [];
  const fill = / fill="[^"]*"/.exec(attributes)?.[0] ?? "";
  const body = withUniqueIds(inlineStyles(content), id)
    // A title would show the vendor's file name as a tooltip, and presentation software drops filters.
    .replace(/<(title|filter)\b.*?<\/\1>| (?:filter|data-name)="[^"]*"|<defs><\/defs>/gs, "")
    .replace(/(<(\w+) [^>]*)><\/\2>/g, "$1/>");
  return { width: Number(width), height: Number(height), body: `<g${fill}>${body}</g>` };
}

/** Network resources and general symbols. Of the details of one service, only `aws-resources.json` has some. */
const awsResources = /^(?:AmazonVPC(?!Virtual)|ElasticLoadBalancing|AmazonEC2Instance$|(?!Amazon|AWS))/;

/** @returns {Icon[]} */
function listAwsIcons() {
  const details = readJson("src/io/logos/aws-resources.json");
  const isListed = (/** @type {string} */ name) => awsResources.test(name) || `aws:${name}` in details;
  return ["architecture-service", "architecture-group", "resource"].flatMap((section) => {
    const folder = `node_modules/aws-icons/icons/${section}`;
    const names = listNames(folder, ".svg").filter((name) => section !== "resource" || isListed(name));
    return names.flatMap((name) => {
      if (name.endsWith("Dark")) return [];
      const svg = readText(`${folder}/${name}.svg`);
      const spaced = name.replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z])/g, " ");
      const fileTitle = /<title>[^<]*\/(?:Arch_|Res_)?([^<]*?)_\d\d/.exec(svg)?.[1]?.replace(/[-_]+/g, " ");
      const title = fileTitle?.replace(/\W/g, "") === name ? fileTitle : spaced;
      const id = `aws:${name}`;
      return { id, title, read: () => parseSvg(svg, id) };
    });
  });
}

/** Words whose capitals a file name has lost. */
const spellings = new Map(
  `AD AI AKS API APIs AutoML B2C BigQuery CDN DB DDoS DevOps DNS ExpressRoute FHIR FTP GCE GKE GPU HDInsight HPC HSM ID
  IDS IoT IP MariaDB ML MySQL NAT NetApp NLP OpenAI OpenShift OS PostgreSQL QnA SAP SendGrid SignalR SQL SSD SSH TPU VM
  VMSS VMware VPN WAF WAN and for of on to`
    .split(/\s+/)
    .map((word) => [word.toLowerCase(), word]),
);

function titleOf(/** @type {string} */ slug) {
  /** @type {string[]} */
  const words = [];
  // The packages split some words, as in "io-t".
  for (const word of slug.split("-"))
    words.push(words.length > 0 && spellings.has(words.at(-1) + word) ? words.pop() + word : word);
  return words.map((word) => spellings.get(word) ?? word.replace(/^./, (char) => char.toUpperCase())).join(" ");
}

/**
 * The package supplies each icon as a React component.
 * @returns {Icon[]}
 */
function listComponentIcons(/** @type {"azure" | "gcp"} */ set) {
  return listNames(`node_modules/@likec4/icons/${set}`, ".js").map((name) => {
    const id = `${set}:${name}`;
    const read = async () => {
      const { renderToStaticMarkup } = await import("react-dom/server");
      const { default: icon } = await import(`@likec4/icons/${set}/${name}`);
      return parseSvg(renderToStaticMarkup(icon({})), id);
    };
    return { id, title: titleOf(name), read };
  });
}

/** Larger logos are detailed illustrations, which would double the size of the set. */
const maxLogoChars = 2000;

/**
 * Omits wordmarks, variants, and cloud services, which have their vendor's icon.
 * @returns {Icon[]}
 */
function listLogos() {
  const products = readProducts();
  const set = readJson("node_modules/@iconify-json/logos/icons.json");
  return Object.entries(set.icons).flatMap(([name, { width = set.width, height = set.height, body, hidden }]) => {
    const id = `logos:${name}`;
    const isVariant = `${name}-icon` in set.icons || /-icon-|-(?:dark|mono\w*|old|20\d\d)$/.test(name);
    const isSimple =
      body.length <= maxLogoChars && !/<(?:filter|image|pattern|text|style)| style=|currentColor/.test(body);
    const isSquare = Math.max(width / height, height / width) < 1.7;
    const isCloudService = /^(?:aws|amazon|google-cloud)-/.test(name);
    if (!(id in products) && (hidden || isVariant || isCloudService || !isSimple || !isSquare)) return [];
    return {
      id,
      title: titleOf(name.replace(/-icon$/, "")),
      read: () => ({ width, height, body: withUniqueIds(body, id) }),
    };
  });
}

/**
 * Returns the icons of simple-icons that a product uses. A few icons in that package have their own license.
 * @returns {(Icon & { license: string })[]}
 */
export function listSimpleIcons() {
  const products = readProducts();
  /** @type {{ slug: string, title: string, hex: string, license?: { type: string } }[]} */
  const icons = readJson("node_modules/simple-icons/data/simple-icons.json");
  return icons.flatMap(({ slug, title, hex, license: { type: license } = { type: "CC0-1.0" } }) => {
    const id = `simple-icons:${slug}`;
    if (!(id in products)) return [];
    if (license !== "CC0-1.0" && license !== "Apache-2.0")
      throw new Error(`Can't bundle ${id}, because its license is ${license}. Remove it from logo-products.json.`);
    const path = / d="[^"]+"/.exec(readText(`node_modules/simple-icons/icons/${slug}.svg`))?.[0];
    return { id, title, license, read: () => ({ width: 24, height: 24, body: `<path fill="#${hex}"${path}/>` }) };
  });
}

/**
 * Lists every icon. Those of known products come first, so that most designs need only a few files.
 * @returns {Icon[]}
 */
export function listIcons() {
  const products = readProducts();
  const cloudIcons = [...listAwsIcons(), ...listComponentIcons("azure"), ...listComponentIcons("gcp")];
  const icons = new Map([...cloudIcons, ...listLogos(), ...listSimpleIcons()].map((icon) => [icon.id, icon]));
  const productIcons = Object.keys(products).map((id) => {
    const icon = icons.get(id);
    if (icon === undefined) throw new Error(`No package has the logo ${id}. Correct it in logo-products.json.`);
    return icon;
  });
  return [...new Set([...productIcons, ...icons.values()])];
}
