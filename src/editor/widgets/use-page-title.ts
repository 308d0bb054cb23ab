import { useEffect } from "react";

/** Shows a title in the browser tab while the component is mounted. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} – Plimsoll`;
    return () => {
      document.title = "Plimsoll";
    };
  }, [title]);
}
