/** Matches Jaeger traces, OTLP traces (also as Tempo's `batches`), and Jaeger's dependency list. */
export function detect(text: string): boolean {
  if (!/^\s*(?:\[\s*)?\{\s*"/.test(text)) return false;
  if (/"(?:resource_?spans|scope_?spans|instrumentation_?library_?spans)"\s*:/i.test(text)) return true;
  const has = (key: string): boolean => new RegExp(`"${key}"\\s*:`).test(text);
  return (has("spanID") && has("operationName")) || (has("callCount") && has("parent") && has("child"));
}
