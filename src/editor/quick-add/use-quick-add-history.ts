import { useRef } from "react";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { useDraftText } from "#src/editor/widgets/fields/field-store.ts";

const maxEntries = 20;

interface QuickAddHistory {
  readonly add: (entry: string) => void;
  /**
   * Returns the next older (1) or newer (-1) entry, or null at either end. The newest entry is the unsubmitted text.
   */
  readonly step: (direction: 1 | -1, current: string) => string | null;
}

/** Returns the quick add history, which is saved per design. */
export function useQuickAddHistory(): QuickAddHistory {
  const [savedJson, persist] = useDraftText("quick line history");
  /** How many entries back the user has browsed, and the unsubmitted text to restore when they return. */
  const cursor = useRef({ back: 0, own: "" });
  return {
    add(entry) {
      cursor.current = { back: 0, own: "" };
      if (entry.trim() === "") return;
      const entries = [entry, ...parseEntries(savedJson).filter((earlier) => earlier !== entry)];
      persist(JSON.stringify(entries.slice(0, maxEntries)));
    },
    step(direction, current) {
      const { back } = cursor.current;
      const draft = back === 0 ? current : cursor.current.own;
      const entries = [draft, ...parseEntries(savedJson)];
      const entry = entries[back + direction];
      if (entry === undefined) return null;
      cursor.current = { back: back + direction, own: draft };
      return entry;
    },
  };
}

function parseEntries(savedJson: string): readonly string[] {
  const entries = parseJsonOrNull(savedJson);
  return Array.isArray(entries) ? entries.filter((entry) => typeof entry === "string") : [];
}
