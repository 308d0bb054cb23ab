import { useEffect, useState } from "react";
import type { SynonymTables } from "./match-actions.ts";

let tables: SynonymTables = { formerLabels: {}, terms: {} };

/** Never rejects. If the download fails, the search uses only labels and keywords. */
async function loadSynonyms(): Promise<SynonymTables> {
  tables = await import("./synonym-tables.ts").then(
    ({ synonymTables }) => synonymTables,
    () => tables,
  );
  return tables;
}

export function preloadSynonyms(): void {
  void loadSynonyms();
}

/** Returns empty tables until the synonyms have loaded. */
export function useSynonyms(): SynonymTables {
  const [loaded, setLoaded] = useState(tables);
  useEffect(() => void loadSynonyms().then(setLoaded), []);
  return loaded;
}
