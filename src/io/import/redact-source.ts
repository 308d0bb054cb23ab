import { isTerraformPath } from "./paths.ts";
import { redactConfigLine } from "./redact-config.ts";
import { redactHcl } from "./redact-hcl.ts";

const hidden = "•••";
/** Longer lines are cut off, which also bounds the time that each pattern takes. */
const maxLineLength = 400;

/** A name whose value is a credential. "key" alone names a map entry in manifests, so it needs a prefix. */
const secretName =
  /passw|passphrase|pwd|secret|token|credential|private|auth(?!or\b)|cert|salt|signature|signing|cookie|licen[sc]e|dsn|webhook|connection_?str|[a-z_.-]key|(?:^|[_.-])(?:pass|pw|pat|pin|sas|jwt)(?:$|[_.-])/i;
/** Keys that contain one of those words but only refer to a secret. */
const referenceKey = /^(?:secrets|secretName|secretRef|secretKeyRef|configMapKeyRef|imagePullSecrets|topologyKey)$/;
const isSecretName = (name: string): boolean => secretName.test(name) && !referenceKey.test(name);

/** Keys below which any value can be a secret. */
const variablesKey =
  /^(?:environment|env|args|command|entrypoint|test|data|stringData|binaryData|literals|sourceValue|content|annotations|value|x-.*|[A-Z][A-Z\d_]+)$/;
/** A flag, a port, a variable reference, or a URL that has only a host. */
const plainValue = /^["']?(?:true|false|\d{1,5}|\$\{?\w+\}?|[a-z][\w+.:-]*:\/\/[\w.-]+(?::\d+)?\/?)["']?$/i;
const hostName = /(?:host(?:name)?s?|addr(?:ess)?(?:es)?|servers?|brokers?|endpoints?|urls?)$/i;

/** Pasted text, variables, and the formats that have rules of their own. Any other file is configuration or code. */
const knownPath =
  /^-?$|(?:^|[/.])env(?:\.(?!py|rb|c?js|conf)[^/]*)?$|(?:compose|kustomization)[^/]*\.ya?ml$|(?<!server)\.xml$|\.(?:txt|mdx?|mmd|mermaid|drawio|svg|png|excalidraw|dsl|[pi]uml|plantuml|pu|d2|(?:nd)?jsonl?|tf\w*)$/i;
const manifestKey = /^(?:services:\s+[\w#{]|include:)|\bapiVersion"?:/m;

/**
 * Hides the values that could be secrets, and keeps every line in place. It hides too much rather than too little:
 * variables and commands show only their hosts, and JSON shows only its structure.
 * @param path the file's path, because every value in a ".env" file is a variable
 */
export function redactSource(text: string, path = ""): string {
  const linesOf = (segment: string) =>
    segment.split("\n").map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}…` : line));
  const redactConfig = (line: string) => hideRandomText(redactConfigLine(line, hidden, isSecretName));
  if (!knownPath.test(path) && !(/\.ya?ml$/i.test(path) && manifestKey.test(text)))
    return linesOf(text).map(redactConfig).join("\n");
  // Pasted source has no file name.
  if (isTerraformPath(path) || /^[ \t]*(?:resource +"?\w+"?|module|variable) +"[\w-]+" *\{/m.test(text))
    return redactHcl(linesOf(text), hidden).map(hideRandomText).join("\n");
  if (/^\s*[{[]/.test(text)) return linesOf(text).map(redactJsonLine).join("\n");
  // Compose's `env_file` can have any name.
  const firstStatement = /^[^#\s].*/m.exec(text)?.[0] ?? "";
  const isEnvFile = /(?:^|[/.])env(?:\.[^/]*)?$/i.test(path) || /^(?:export +)?[\w.-]+ ?=/.test(firstStatement);
  const redactDocument = (document: string) =>
    redactLines(linesOf(document), isEnvFile, /\bkind\W+Secret\b/.test(document));
  return (isEnvFile ? [text] : text.split(/\n(?=---)/)).map(redactDocument).join("\n");
}

/** State files and traces have secrets and personal data under any key, so only these keys show their text. */
const structuralKey = /^(?:address|type|mode|module|serviceName|parent|child|kind|apiVersion|technology|tags)$/;

function redactJsonLine(line: string): string {
  let key = "";
  return line.replace(/"((?:[^"\\]|\\.)*)(?:"(\s*:)?|\\?$)|[^\s"{}[\],:]+/g, (token, text?: string, colon?: string) => {
    if (colon !== undefined) key = text ?? "";
    if (text === undefined) return /^(?:true|false|null|-?[\d.]+)$/.test(token) && !isSecretName(key) ? token : hidden;
    const isShown = colon !== undefined || text === "" || (structuralKey.test(key) && /^[\w./ ,-]*$/.test(text));
    return isShown ? hideRandomText(token) : `"${hidden}"`;
  });
}

function redactLines(lines: readonly string[], isEnvFile: boolean, isSecretManifest: boolean): string {
  /** Lines that are indented more than this are variables. */
  let block = null as { readonly indent: number; readonly isSecret: boolean } | null;
  /** A hidden value continues on the lines that are indented more than this, or until this quote closes. */
  let continued: { readonly indent: number; readonly quote: string } | null = null;
  let serviceIndent: number | null = null;
  let variableName = "";
  /** True in the comment lines that follow a commented-out key such as "environment". */
  let isInCommentedBlock = false;
  const redacted: string[] = [];
  for (const line of lines) {
    const indent = line.search(/\S/);
    if (indent < 0 || (continued !== null && (indent > continued.indent || continued.quote !== ""))) {
      redacted.push(indent < 0 ? line : `${line.slice(0, indent)}${hidden}`);
      if (continued?.quote && line.includes(continued.quote)) continued = null;
      continue;
    }
    const isComment = line[indent] === "#";
    continued = null;
    isInCommentedBlock &&= isComment;
    if (block !== null && !isComment && indent + (line[indent] === "-" ? 1 : 0) <= block.indent) block = null;
    const [, head = "", key = "", value = ""] =
      /^(\s*(?:#\s*)?(?:- +)?(?:export +)?["']?([\w.$/][\w.$/-]*)["']? *(?:=|:(?=\s|$))\s*)(.*)$/.exec(line) ?? [];
    if (indent === 0 && !isComment) serviceIndent = key === "services" ? -1 : null;
    else if (serviceIndent === -1 && !isComment) serviceIndent = indent;
    const isVariable = block !== null || isEnvFile || isInCommentedBlock;
    if (key === "") {
      const [, start = "", item = ""] = /^(\s*(?:- +|# *)?)(.*)$/.exec(line) ?? [];
      redacted.push(isVariable && !/^[\]}]?$/.test(item) ? start + hideValue(item) : hideInline(line));
      continue;
    }
    const name = key === "value" ? variableName : key;
    if (key === "name") variableName = value.replace(/["']/g, "");
    const isSecret: boolean =
      block?.isSecret === true || isSecretName(name) || (isSecretManifest && /data$/i.test(key) && key !== "metadata");
    // Compose labels configure other tools, with commands and headers. Kubernetes labels only select pods.
    const isComposeLabels = key === "labels" && serviceIndent !== null;
    const isSensitive: boolean = isSecret || isVariable || isComposeLabels || variablesKey.test(key);
    isInCommentedBlock ||= isComment && isSensitive;
    const keyIndent = head.search(/[^\s-]/);
    if (/^(?:[&!]\S+ *)?[[{]?\s*$/.test(value)) {
      // A service can have any name, such as "auth" or "test".
      const isService = indent === serviceIndent;
      if (isSensitive && !isService && block === null && !isComment) block = { indent: keyIndent, isSecret };
      else if (isSecret && !isService) continued = { indent: keyIndent, quote: "" };
      redacted.push(hideRandomText(line));
    } else if (!isSensitive || (key === "name" && !isSecret && !isEnvFile)) {
      redacted.push(head + hideInline(value));
    } else if (!isSecret && (plainValue.test(value) || (hostName.test(name) && /^["']?[\w.,:-]+["']?$/.test(value)))) {
      redacted.push(line);
    } else {
      const [quote = ""] = /^["']/.exec(value) ?? [];
      const isOpen = quote !== "" && !value.includes(quote, 1) && !isComment && !value.endsWith("…");
      continued = { indent: keyIndent, quote: isOpen ? quote : "" };
      redacted.push(hideRandomText(head) + (isSecret ? hidden : hideValue(value)));
    }
  }
  return redacted.join("\n");
}

/** Keeps only the scheme and host of a URL. */
function hideValue(value: string): string {
  const [, scheme, credentials, host, rest] =
    /^["']?([a-z][\w+.:-]{0,30}:\/\/)(.*@)?([\w.-]+(?::\d+)?)([/?][^@]*)?["']?$/i.exec(value) ?? [];
  return host === undefined || value.endsWith("…")
    ? hidden
    : `${scheme}${credentials === undefined ? "" : `${hidden}@`}${host}${rest === undefined ? "" : `/${hidden}`}`;
}

/** Hides credentials inside other text: after a secret's name, in URLs, and in comments that mention one. */
function hideInline(text: string): string {
  const named = [...text.matchAll(/(?<![\w.-])([\w.-]+)\\?["']? *(?:=|:(?!\/\/)) */g)].find(
    ([pair, key = ""]) => isSecretName(key) || (variablesKey.test(key) && pair !== "value=" && /[a-z_]/.test(key)),
  );
  const visible = named === undefined ? text : `${text.slice(0, named.index + named[0].length)}${hidden}`;
  return hideRandomText(
    visible
      .replace(/(^|\s)#\s.*/, (comment, space: string) => (secretName.test(comment) ? `${space}# ${hidden}` : comment))
      .replace(/(:\/\/)\S*@/g, `$1${hidden}@`)
      .replace(/(:\/\/[^\s?"']*\?)[^\s"']+/g, `$1${hidden}`)
      .replace(/(\?[\w.-]+=)[^\s"']+/g, `$1${hidden}`)
      .replace(/((?:passw(?:or)?d|secret|token|[_-]key|apikey)"? +)"[^"]*"/gi, `$1"${hidden}"`)
      .replace(/\b(Bearer|Basic|requirepass|masterauth|stats auth) +\S+/g, `$1 ${hidden}`),
  );
}

function hideRandomText(text: string): string {
  return text.replace(/[\w+/=-]{20,}/g, (word) => (/[A-Za-z\d]{20}/.test(word) && /\d/.test(word) ? hidden : word));
}
