const blockStart = /^(?:[\w-]+(?: +"[\w-]+"){0,2} *\{|[[\]{}(), ]*)$/;
/** A reference, a list of them, or the start of a collection. */
const structure = /^(?:\w+\()?[[{ ]*(?:[a-z]\w*\.[\w.*-]+(?:\[[\d*]\][\w.]*)?(?:, *|$|(?=[\])])))*[\]}), ]*$/;
const sizeKey = /(?:^|_)(?:count|size|class|type|tier|capacity|engine|cpu|memory|timeout|port|az|storage|nodes|sku)$/;

/**
 * Shows only the structure, references, and resource sizes of Terraform source. Any other value can reach a sensitive
 * variable that another file declares.
 */
export function redactHcl(lines: readonly string[], hidden: string): string[] {
  let [heredoc, isInComment, isInResource] = ["", false, false];
  return lines.map((line) => {
    const [text, indent] = [line.trim(), line.slice(0, Math.max(0, line.search(/\S/)))];
    const isText = heredoc !== "" || isInComment;
    if (heredoc !== "") heredoc = text === heredoc ? "" : heredoc;
    else {
      isInComment = (isInComment || /(?:^|\s)\/\*/.test(text)) && !text.includes("*/");
      heredoc = /<<-?([\w-]+)$/.exec(text)?.[1] ?? "";
    }
    if (isText) return indent + hidden;
    if (/^(?:resource|data|module|variable|locals|provider|output) *["{]/.test(text))
      isInResource = text.startsWith("resource");
    const [, head = "", key = "", value = text] = /^(([\w-]+) *= *)(.*)$/.exec(text) ?? [];
    const isSize = isInResource && sizeKey.test(key) && /^"?[\w.-]{1,30}"?$/.test(value);
    return isSize || blockStart.test(text) || structure.test(value) ? line : indent + head + hidden;
  });
}
