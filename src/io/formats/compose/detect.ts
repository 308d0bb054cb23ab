const serviceKey =
  /^[ \t]+["']?(?:image|build|extends|ports|environment|env_file|depends_on|deploy|volumes|command|profiles|labels|restart|<<)["']? *:|[{,] *["']?(?:image|build)["']? *:/m;

export function detect(text: string): boolean {
  if (/^\s*\{/.test(text)) return /"services"\s*:\s*\{/.test(text) && /"(?:image|build)"\s*:/.test(text);
  if (/^(?:```|apiVersion:|stages:|jobs:)/m.test(text)) return false;
  const indent = /^( *)[^\s#]/m.exec(text)?.[1]?.slice(0, 100) ?? "";
  const hasKey = (pattern: string): boolean => new RegExp(`^${indent}${pattern}`, "m").test(text);
  if (hasKey(`["']?services["']? *:`)) return serviceKey.test(text) || hasKey("services: *\\{\\}");
  if (hasKey("include *:")) return /compose[\w.-]{0,40}\.ya?ml|^[ \t]*- (?:path: *)?["']?[\w./-]+\.ya?ml/m.test(text);
  // Version 1 of the format has the services at the top level.
  return (
    /^[ \t]+(?:image|build): *[\w"'.]/m.test(text) &&
    /^[ \t]+(?:links|ports): *$/m.test(text) &&
    !hasKey("(?:image|- |kind:)")
  );
}
