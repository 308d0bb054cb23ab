type Theme = "light" | "dark";

/** Resolves a stylesheet's light and dark value pairs for one theme. */
export function cssIn(theme: Theme, css: string): string {
  const themePair = /var\(--in-light,\s*([^;]+?)\)\s*var\(--in-dark,\s*([^;]+)\);/g;
  return css.replace(themePair, (_, light: string, dark: string) => `${theme === "light" ? light : dark};`);
}

export function tokensIn(theme: Theme, css: string): ReadonlyMap<string, string> {
  const declarations = cssIn(theme, css).matchAll(/(--[\w-]+):\s*([^;]+);/g);
  return new Map([...declarations].map(([, name = "", value = ""]) => [name, value]));
}
