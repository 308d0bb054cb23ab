import type { Problem } from "#src/core/design/document.ts";
import { formatCount } from "#src/core/util/format.ts";

export const maxFileBytes = 50_000_000;

/** Returns the error for a file that's too large to read, or null. */
export function checkFileSize(bytes: number, maxBytes = maxFileBytes): Problem | null {
  if (bytes <= maxBytes) return null;
  const expected = `a file of at most ${formatCount(maxBytes / 1_000_000)} MB`;
  return { code: "too-large", path: "$", message: "The file is too large.", expected };
}

/** The limit for a file that another one refers to. */
export const maxReferencedBytes = 5_000_000;

/** The most that an import reads from folders. */
export const folderLimits: Readonly<Record<"files" | "bytes", number>> = { files: 2000, bytes: 100_000_000 };

/** Files to look for in a folder besides the readable types. Most only get advice on converting them. */
export const otherSourceFile = /\.(?:dot|gv|bicep|template|hcl|nomad|jsonnet)$|^Kustomization$/;

/** Dependencies, build output, and tool state don't describe the system, but Terraform modules with such names do. */
export const isIgnoredFolder = (name: string, parentName: string): boolean =>
  /^(?:\..*|node_modules|dist|__pycache__|venv)$/.test(name) ||
  (/^(?:vendor|build|target)$/.test(name) && !/^(?:modules|terraform)$/.test(parentName));

/** A configuration file that a Compose service can mount. */
export const configFile =
  /(?:\.(?:co?nf|cfg|config|ya?ml|toml|properties|ini|vcl|template|alloy)|Caddyfile|gunicorn[\w.-]{0,20}\.py|(?:puma|unicorn)\.rb|server\.xml|ecosystem\.config\.c?js)$/;
