/** Rendered manifests have template syntax only inside values, which are indented further. */
const helmTemplate = /^ {0,2}(?:[\w-]+: *["']?)?\{\{-? *(?:[.$]|include|if|range|with|template|define)/m;
/** Tools use the same header for their own configuration. */
const toolConfig = /^(?:kustomize\.config|skaffold|backstage)/;

export function detect(text: string): boolean {
  if (/^\s*[{[]/.test(text)) return /"apiVersion"\s*:/.test(text) && /"kind"\s*:\s*"[A-Z]/.test(text);
  const apiVersion = /^[ \t]*(?:- )?apiVersion: *["']?([\w./-]+)/m.exec(text)?.[1];
  if (apiVersion === undefined || toolConfig.test(apiVersion) || !/^[ \t]*(?:- )?kind: *["']?[A-Z]/m.test(text))
    return false;
  // A Compose file can have a manifest in a value, and a Markdown file can have one in a code block.
  return !helmTemplate.test(text) && !/^(?:```|services:)/m.test(text);
}
