const readmes = import.meta.glob<string>("../../../component-library/*/README.md", {
  query: "?raw",
  import: "default",
});

/** Loads a component type's README as Markdown. Returns null if the type doesn't exist. */
export async function loadKindPage(kindId: string): Promise<string | null> {
  return (await readmes[`../../../component-library/${kindId}/README.md`]?.()) ?? null;
}
