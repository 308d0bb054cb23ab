export type Exporters = typeof import("./export-files.ts") &
  typeof import("./export-report.ts") &
  typeof import("./export-sequence.ts");

export async function loadExporters(): Promise<Exporters> {
  return {
    ...(await import("./export-files.ts")),
    ...(await import("./export-report.ts")),
    ...(await import("./export-sequence.ts")),
  };
}
