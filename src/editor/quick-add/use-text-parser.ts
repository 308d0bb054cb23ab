import { useEffect, useState } from "react";
import { detect as isMermaid } from "#src/io/formats/mermaid/detect.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";

type TextParser = typeof parseTextSyntax;

/** Returns the parser for the quick add text, or null while the Mermaid parser loads. */
export function useTextParser(text: string): TextParser | null {
  const [mermaid, setMermaid] = useState<{ readonly parseMermaid: TextParser } | null>(null);
  const needsMermaid = isMermaid(text);
  useEffect(() => {
    if (needsMermaid) void import("#src/io/formats/mermaid/parse-mermaid.ts").then(setMermaid);
  }, [needsMermaid]);
  return needsMermaid ? (mermaid?.parseMermaid ?? null) : parseTextSyntax;
}
