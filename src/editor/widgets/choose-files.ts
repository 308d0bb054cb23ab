/** Opens the browser's file picker. Any file can be selected, because formats are detected from the content. */
export function chooseFiles(onChoose: (files: readonly File[]) => void): void {
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true });
  input.addEventListener("change", () => onChoose([...(input.files ?? [])]));
  input.click();
}
