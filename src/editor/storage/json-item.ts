export type WebStore = Pick<Storage, "getItem" | "setItem" | "removeItem">;

/** One JSON value in web storage. Takes a getter because even reading `window.localStorage` throws if storage is blocked. */
export function jsonItem(getStore: () => WebStore, key: string) {
  return {
    /** Returns null if the value is missing or unreadable. */
    read(): unknown {
      try {
        return JSON.parse(getStore().getItem(key) ?? "null");
      } catch {
        return null;
      }
    },
    /** Null deletes the value. Returns false if the store is full or blocked. */
    write(value: object | string | null): boolean {
      try {
        if (value === null) getStore().removeItem(key);
        else getStore().setItem(key, JSON.stringify(value));
        return true;
      } catch {
        return false;
      }
    },
  };
}
