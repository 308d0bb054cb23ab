import { type RefObject, useEffect, useRef } from "react";

/** Returns a ref for an inline editor, which starts with focus and with its text selected. */
export function useSelectedField<Field extends HTMLInputElement | HTMLTextAreaElement>(): RefObject<Field | null> {
  const field = useRef<Field>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  return field;
}
