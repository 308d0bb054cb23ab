/**
 * Leaves out Inter's subset of arrows and other symbols. It's 104 kB, which one arrow in a name would download, and
 * every system font has the common ones.
 * @returns {import("vite").Plugin}
 */
export function omitSymbolFont() {
  return {
    name: "plimsoll-omit-symbol-font",
    config: () => ({
      css: {
        postcss: {
          plugins: [
            {
              postcssPlugin: "omit-symbol-font",
              Once(root) {
                root.walkAtRules("font-face", (rule) => {
                  if (rule.toString().includes("/inter-extra-")) rule.remove();
                });
              },
            },
          ],
        },
      },
    }),
  };
}
