const hidden = "•••";

/** A key whose value is a credential. "key" alone names a map entry in manifests, so it must be part of a longer name. */
const secretKey =
  /passw|passphrase|pwd|secret|token|credential|private|auth(?!or\b)|cert|salt|signature|signing|cookie|session|licen[sc]e|dsn|webhook|connection_?str|[a-z_.-]key|(?:^|[_.-])(?:pass|pw|pat|pin|sas|jwt)(?:$|[_.-])/i;
/** Keys that contain one of those words but never hold a credential. */
const harmlessKey = /^(?:secrets|secretName|secretRef|secretKeyRef|configMapKeyRef|imagePullSecrets|topologyKey)$/;

/** Blocks whose values can be secrets under any key. Only values that are plainly hosts or numbers stay visible. */
const valueBlock = /^(?:environment|env|args|command|entrypoint|test|data|stringData|binaryData|variables|content)$/;

/** A host with a port, a URL without a path, a number, a flag, or a variable reference. */
const plainValue =
  /^["']?(?:true|false|\d{1,5}|\$\{?\w+\}?|[\w.-]+:\d{2,5}|[a-z][\w+.:-]*:\/\/[\w.-]+(?::\d+)?\/?)["']?,?$/i;
const hostKey = /(?:host(?:name)?s?|addr(?:ess)?(?:es)?|servers?|brokers?|endpoints?|service)$/i;

/**
 * Hides the values that could be secrets, and keeps every line in place. It hides too much rather than too little:
 * variables and commands show only their hosts.
 * @param path the file's path, because every value in a ".env" file is a variable
 */
export function redactSource(text: string, path = ""): string {
  const isEnvFile = /(?:^|[/.])env(?:\.[^/]*)?$/i.test(path);
  /** Lines that are indented more than this belong to a block of values. */
  let block: { readonly indent: number; readonly isSecret: boolean; readonly isText: boolean } | null = null;
  let textIndent: number | null = null;
  let variableName = "";
  const lines = text.split("\n").map((fullLine) => {
    const line = fullLine.length > maxLineLength ? `${fullLine.slice(0, maxLineLength)}…` : fullLine;
    const indent = line.search(/\S/);
    if (indent < 0) return line;
    if (textIndent !== null && indent > textIndent) return `${line.slice(0, indent)}${hidden}`;
    textIndent = null;
    if (block !== null && indent + (line[indent] === "-" ? 1 : 0) <= block.indent) block = null;
    const [, head = "", key = "", value = ""] =
      /^(\s*(?:#\s*)?(?:- +)?(?:export +)?["']?([\w.$/-]+)["']? *(?:=|:(?= |$)) *)(.*)$/.exec(line) ?? [];
    const isInBlock = block !== null || isEnvFile;
    if (key === "") return isInBlock ? hideItem(line) : hideInline(line);
    const name = key === "value" ? variableName : key;
    if (key === "name") variableName = value.replace(/["',]/g, "");
    const isSecret = block?.isSecret === true || (secretKey.test(name) && !harmlessKey.test(name));
    const isSensitive = isSecret || isInBlock || valueBlock.test(key) || key === "value";
    if (/^(?:[&!]\S+ *)?[[{]?$/.test(value)) {
      if (block === null && isSensitive) block = { indent, isSecret: isSecret && /^[a-z_]+$/.test(key), isText: false };
      return line;
    }
    if (!isSensitive || (key === "name" && isInBlock && !isEnvFile)) return `${head}${hideInline(value)}`;
    const shown =
      !isSecret && (plainValue.test(value) || (hostKey.test(name) && /^["']?[\w.,:-]+["']?,?$/.test(value)));
    if (shown) return line;
    // A value can continue on the lines that are indented below its key.
    textIndent = head.search(/[^\s-]/);
    return `${head}${isSecret ? hidden : hideValue(value)}`;
  });
  return lines.join("\n");
}

const maxLineLength = 400;

/** Keeps only the scheme and host of a URL. */
function hideValue(value: string): string {
  const [, scheme, credentials, host] =
    /^["']?([a-z][\w+.:-]{0,30}:\/\/)(.*@)?([\w.-]+(?::\d+)?(?=[/?"',]|$))/i.exec(value) ?? [];
  return host === undefined ? hidden : `${scheme}${credentials === undefined ? "" : `${hidden}@`}${host}${hidden}`;
}

function hideItem(line: string): string {
  const [, head = "", value = ""] = /^(\s*(?:- +)?)(.*)$/.exec(line) ?? [];
  return /^(?:[\]}],?|[{[]|[A-Z][A-Z_]*)$/.test(value) || plainValue.test(value) ? line : `${head}${hideValue(value)}`;
}

/** Hides credentials inside other text: in URLs, after a secret's name, and as long random strings. */
function hideInline(text: string): string {
  const named = [...text.matchAll(/([\w.-]+)\\?["']? *[=:] */g)].find(
    ([, key = ""]) => (secretKey.test(key) && !harmlessKey.test(key)) || valueBlock.test(key),
  );
  const visible = named === undefined ? text : `${text.slice(0, named.index + named[0].length)}${hidden}`;
  return visible
    .replace(/(:\/\/)\S*@/g, `$1${hidden}@`)
    .replace(/(:\/\/[^\s?"']*\?)[^\s"']+/g, `$1${hidden}`)
    .replace(/\b(Bearer|Basic) +\S+/g, `$1 ${hidden}`)
    .replace(/[\w+/=-]{20,}/g, (word) => (/[A-Za-z0-9]{20}/.test(word) && /\d/.test(word) ? hidden : word));
}
