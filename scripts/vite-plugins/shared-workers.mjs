/**
 * Builds workers together with the page: what both need is one file, which the browser fetches once. By itself Vite builds each worker apart,
 * with a copy of the whole catalogue in it. Only for workers that import little that the page has no use for: a module that both reach is
 * kept whole for both.
 *
 * @param {readonly string[]} names of the workers, as their files begin
 * @returns {import("vite").Plugin}
 */
export function sharedWorkers(names) {
  return {
    name: "plimsoll-shared-workers",
    apply: "build",
    enforce: "pre",
    load(id) {
      const [file = "", question] = id.split("?");
      const name = file.slice(file.lastIndexOf("/") + 1, -".ts".length);
      if (question !== "worker&url" || !names.some((shared) => name === `${shared}.worker`)) return null;
      const reference = this.emitFile({ type: "chunk", id: file, name });
      return { code: `export default import.meta.ROLLUP_FILE_URL_${reference};`, map: null };
    },
  };
}
