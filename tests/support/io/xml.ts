export interface XmlElement {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
  /** The element's direct text content, with references decoded. */
  readonly text: string;
}

const predefined: ReadonlyMap<string, string> = new Map([
  ["amp", "&"],
  ["lt", "<"],
  ["gt", ">"],
  ["quot", '"'],
  ["apos", "'"],
]);

/**
 * Returns all elements in document order. Throws if the source isn't well-formed XML 1.0: forbidden characters, unknown
 * references, unquoted or duplicate attributes, mismatched tags, or text outside a single root.
 */
export function readXml(source: string): readonly XmlElement[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: XML forbids these characters.
  if (/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/.test(source)) throw new Error("Forbidden character");
  // Throws on a lone surrogate.
  encodeURIComponent(source);
  const elements: { name: string; attributes: Map<string, string>; text: string }[] = [];
  const open: (typeof elements)[number][] = [];
  let offset = 0;
  let roots = 0;
  while (offset < source.length) {
    const next = source.indexOf("<", offset);
    const text = source.slice(offset, next < 0 ? source.length : next);
    const parent = open.at(-1);
    if (parent === undefined && text.trim() !== "") throw new Error(`Text outside the root: ${text}`);
    if (text.includes("]]>")) throw new Error("]]> in text");
    if (parent !== undefined) parent.text += decodeReferences(text);
    if (next < 0) break;
    const end = /^<\/([A-Za-z][\w:.-]*)\s*>/.exec(source.slice(next));
    if (end !== null) {
      if (open.pop()?.name !== end[1]) throw new Error(`Mismatched closing tag </${end[1]}>`);
      offset = next + end[0].length;
      continue;
    }
    const start = /^<([A-Za-z][\w:.-]*)((?:\s+[A-Za-z][\w:.-]*="[^"<]*")*)\s*(\/?)>/.exec(source.slice(next));
    if (start === null) throw new Error(`Not a tag: ${source.slice(next, next + 60)}`);
    const [whole, name = "", list = "", isEmpty] = start;
    const attributes = new Map<string, string>();
    for (const [, key = "", value = ""] of list.matchAll(/([A-Za-z][\w:.-]*)="([^"<]*)"/g)) {
      if (attributes.has(key)) throw new Error(`Duplicate attribute ${key}`);
      attributes.set(key, decodeReferences(value));
    }
    const element = { name, attributes, text: "" };
    if (open.length === 0) roots += 1;
    elements.push(element);
    if (isEmpty === "") open.push(element);
    offset = next + whole.length;
  }
  if (open.length > 0 || roots !== 1) throw new Error(`${roots} roots, ${open.length} open elements`);
  return elements;
}

function decodeReferences(text: string): string {
  const known = /&(?:(\w+)|#(\d+));/g;
  if (text.replace(known, "").includes("&")) throw new Error(`Unescaped ampersand: ${text}`);
  return text.replace(known, (reference, name: string | undefined, code: string | undefined) => {
    const character = name === undefined ? String.fromCodePoint(Number(code)) : predefined.get(name);
    if (character === undefined) throw new Error(`Unknown reference: ${reference}`);
    return character;
  });
}
