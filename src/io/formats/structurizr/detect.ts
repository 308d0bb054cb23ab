const workspaceStart = /^[ \t]*workspace(?:[ \t][^\n]{0,2000})?\{[ \t]*$/im;
const modelStart = /^[ \t]*(?:model[ \t]*\{|views[ \t]*\{|!include )/im;

/** Recognizes a workspace in JSON or in the DSL. A file that a workspace includes isn't one. */
export function detect(text: string): boolean {
  if (!/^\s*\{/.test(text)) return workspaceStart.test(text) && modelStart.test(text);
  return (
    /"model"\s*:\s*\{/.test(text) && /"(?:softwareSystems|people|deploymentNodes|customElements)"\s*:\s*\[/.test(text)
  );
}
