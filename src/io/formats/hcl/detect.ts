const firstBlock =
  /^(?:(?:resource|data) +"?[\w-]+"? +"[\w-]+"|(?:module|provider|variable|output) +"[\w-]+"|terraform|locals) *\{/;

/** Matches Terraform source. It must start with a block, because a README or a manifest can quote one. */
export function detect(text: string): boolean {
  const code = text.slice(0, 50_000).replace(/(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)/g, "");
  // "terraform {" alone can also start a D2 container.
  return firstBlock.test(code.trimStart()) && /^[ \t]*(?:resource +"|[\w-]+ *=)|\{ *\w+ *=/m.test(code);
}
