import { builtinEnvironments, type Environment } from "vitest/runtime";

const happyDom = builtinEnvironments["happy-dom"];

/** Adds every missing method to an object, as one that does nothing. */
function ignoreCalls(methods: object): object {
  return new Proxy(methods, { get: (target, key) => Reflect.get(target, key) ?? (() => {}) });
}

/** happy-dom with the same transform as Node.js tests. The built-in environment would transform every module again. */
const environment: Environment = {
  name: "dom",
  viteEnvironment: "ssr",
  async setup(global) {
    // In a narrower window, the analysis pane starts closed.
    const dom = await happyDom.setup(global, { happyDOM: { width: 1440, height: 900 } });
    // happy-dom reads the comma in a list of media queries as "and" instead of "or".
    const match: typeof matchMedia = global.matchMedia;
    global.matchMedia = (list: string) => match(list.split(",").find((query) => match(query).matches) ?? list);
    // happy-dom has no 2D canvas, so charts draw nothing.
    global.HTMLCanvasElement.prototype.getContext = () => ignoreCalls({ measureText: () => ({ width: 0 }) });
    global.Path2D = new Proxy(class {}, { construct: () => ignoreCalls({}) });
    return dom;
  },
};

// biome-ignore lint/style/noDefaultExport: Vitest loads an environment's default export.
export default environment;
