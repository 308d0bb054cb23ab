export interface Layer {
  readonly name: string;
  /** Matches paths from the repository root. The first capture group, if any, names a module, such as a pane. */
  readonly files: RegExp;
  /** The layers that this one may import, besides itself. They must come earlier in the list. */
  readonly mayImport: readonly string[];
  /** Additional layers that this layer's tests may import. Tests may also import every earlier pure layer. */
  readonly testsMayImport?: readonly string[];
  readonly packages?: readonly string[];
  /** Additional packages that individual modules of the layer may import. */
  readonly modulePackages?: Readonly<Record<string, readonly string[]>>;
  /** The layer's modules may not import one another. */
  readonly hasIsolatedModules?: true;
  /** The layer may not use the DOM, Node.js, the clock, the system locale, or unseeded random numbers. */
  readonly isPure?: true;
  /** The layer may import Node.js modules, `package.json`, and `docs/`. */
  readonly runsOnNode?: true;
}

/** A module of `src/core/` or `src/analysis/` may import only earlier rows. */
export const coreModules: readonly (readonly string[])[] = [
  ["util"],
  ["design", "engine"],
  ["results"],
  ["component-api"],
  ["sets"],
  ["compile"],
  ["inference"],
  ["paths"],
  ["metrics"],
  ["what-if"],
  ["remedies"],
  ["assumptions", "calibration", "risks", "transient"],
  ["report", "appearance", "uncertainty"],
  ["editing"],
  ["proposals", "fixes"],
  ["planning", "comparison"],
  ["advice"],
];

const foundation = ["util", "design", "engine", "results", "component-api"];
const core = [...foundation, "catalog", "sets", "compile", "inference", "derived"];
const coreAndIo = [...core, "io"];
const models = [...coreAndIo, "feature-model"];
const sharedUi = ["session", "widgets", "component-views", "ui-store", "shared"];
const featureAdapterImports = [...models, "session", "worker-client", "feature-state"];
const widgetPackages = ["react", "react-dom", "radix-ui", "cmdk", "lucide-react", "uplot"];
const uiPackages = [...widgetPackages, "zustand"];

/** A layer may import only earlier layers, which rules out cycles. A file belongs to the first layer that matches it. */
export const layers: readonly Layer[] = [
  { name: "util", files: /^src\/core\/util\//, mayImport: [], isPure: true },
  {
    name: "design",
    files: /^src\/core\/design\//,
    mayImport: ["util"],
    packages: ["jsonc-parser", "marked", "valibot"],
    isPure: true,
  },
  { name: "engine", files: /^src\/core\/engine\//, mayImport: ["util"], isPure: true },
  { name: "results", files: /^src\/core\/results\//, mayImport: ["util", "design", "engine"], isPure: true },
  {
    name: "component-api",
    files: /^src\/core\/component-api\/.*(?<!\.tsx)$/,
    mayImport: ["util", "design", "engine", "results"],
    testsMayImport: ["component-types", "catalog", "compile"],
    packages: ["valibot"],
    isPure: true,
  },
  {
    name: "component-types",
    files: /^component-library\/([^/]+)\/.*\.(?:ts|md|svg|json)$/,
    mayImport: foundation,
    testsMayImport: ["catalog", "compile"],
    packages: ["valibot"],
    hasIsolatedModules: true,
    isPure: true,
  },
  {
    name: "catalog",
    files: /^component-library\/(?:(?:catalog|details|families|icons)(?:\.test)?|conformance\.test)\.ts$/,
    mayImport: ["util", "component-api", "component-types"],
    testsMayImport: ["component-views"],
    isPure: true,
  },
  { name: "sets", files: /^src\/analysis\/sets\//, mayImport: foundation, testsMayImport: ["compile"], isPure: true },
  {
    name: "compile",
    files: /^src\/analysis\/compile\//,
    mayImport: [...foundation, "sets"],
    testsMayImport: ["derived"],
    isPure: true,
  },
  {
    name: "inference",
    files: /^src\/analysis\/inference\//,
    mayImport: [...foundation, "catalog", "sets"],
    isPure: true,
  },
  {
    name: "derived",
    files:
      /^src\/analysis\/(?:paths|metrics|remedies|what-if|transient|calibration|assumptions|risks|report|appearance|uncertainty|editing|proposals|fixes|planning|comparison|advice)\//,
    mayImport: [...foundation, "catalog", "sets", "compile", "inference"],
    isPure: true,
  },
  {
    name: "io",
    files: /^src\/io\//,
    mayImport: core,
    packages: [
      "@fontsource/inter",
      "@rgrove/parse-xml",
      "diff",
      "entities",
      "fflate",
      "jsonc-parser",
      "valibot",
      "yaml",
    ],
    isPure: true,
  },

  { name: "session", files: /^src\/editor\/session\//, mayImport: coreAndIo, packages: ["zustand"] },
  { name: "worker-client", files: /^src\/editor\/workers\/client\//, mayImport: ["util"] },
  {
    name: "workers",
    files: /^src\/editor\/(workers(?:\/[^/]+)?)\//,
    mayImport: [...coreAndIo, "session", "worker-client"],
    modulePackages: { "workers/layout": ["elkjs"], "workers/animation": ["gifenc"] },
    hasIsolatedModules: true,
  },
  {
    name: "storage",
    files: /^src\/editor\/storage\//,
    mayImport: [...coreAndIo, "session", "worker-client"],
    packages: ["dexie", "valibot"],
  },
  {
    name: "widgets",
    files: /^src\/editor\/widgets\//,
    mayImport: ["util"],
    packages: [...widgetPackages, "@fontsource-variable/inter"],
  },
  {
    name: "ui-store",
    files: /^src\/editor\/ui-store\//,
    mayImport: [...coreAndIo, "session", "widgets"],
    packages: uiPackages,
  },
  {
    name: "component-views",
    files: /^src\/editor\/shared\/(?:kind-assets\.ts|kind-icon\.tsx|load-kind-page\.ts)$/,
    mayImport: ["util", "component-api", "component-types", "catalog", "widgets"],
    packages: ["react"],
  },
  {
    name: "shared",
    files: /^src\/editor\/shared\//,
    mayImport: [...coreAndIo, "session", "widgets", "ui-store", "component-views"],
    packages: uiPackages,
  },
  {
    name: "panes",
    files: /^src\/editor\/([^/]+)\//,
    mayImport: [...coreAndIo, ...sharedUi],
    packages: uiPackages,
    modulePackages: {
      canvas: ["@xyflow/react"],
      "text-pane": [
        "@codemirror/autocomplete",
        "@codemirror/commands",
        "@codemirror/state",
        "@codemirror/view",
        "diff",
      ],
    },
    hasIsolatedModules: true,
  },

  {
    name: "feature-model",
    files: /^src\/features\/([^/]+)\/model\//,
    mayImport: coreAndIo,
    modulePackages: {
      backup: ["fflate", "valibot"],
      collaboration: ["valibot"],
      guide: ["valibot"],
      interview: ["valibot"],
    },
    isPure: true,
  },
  {
    name: "feature-state",
    files: /^src\/features\/([^/]+)\/state\//,
    mayImport: [...models, "session"],
    packages: ["zustand"],
  },
  {
    name: "feature-storage",
    files: /^src\/features\/([^/]+)\/storage\//,
    mayImport: [...featureAdapterImports, "storage"],
    packages: ["valibot"],
    hasIsolatedModules: true,
  },
  {
    name: "feature-transport",
    files: /^src\/features\/([^/]+)\/transport\//,
    mayImport: featureAdapterImports,
    packages: ["valibot"],
    hasIsolatedModules: true,
  },
  {
    name: "feature-workers",
    files: /^src\/features\/([^/]+)\/workers\//,
    mayImport: featureAdapterImports,
    hasIsolatedModules: true,
  },
  {
    name: "feature-ui",
    files: /^src\/features\/([^/]+)\/ui\//,
    mayImport: [...models, ...sharedUi, "feature-state"],
    packages: uiPackages,
    hasIsolatedModules: true,
  },

  { name: "server", files: /^src\/server\//, mayImport: [], packages: ["redis"], runsOnNode: true },
  { name: "api", files: /^src\/api\//, mayImport: models },
  { name: "disk", files: /^src\/disk\//, mayImport: coreAndIo, runsOnNode: true },
  {
    name: "mcp",
    files: /^src\/mcp\//,
    mayImport: [...models, "api", "disk"],
    packages: ["@modelcontextprotocol/server"],
    runsOnNode: true,
  },
  {
    name: "cli",
    files: /^src\/cli\//,
    mayImport: [...models, "server", "api", "disk", "mcp"],
    packages: [
      "commander",
      "elkjs",
      "@myriaddreamin/typst-ts-web-compiler",
      "@resvg/resvg-wasm",
      "dejavu-fonts-ttf",
      "inter-ui",
    ],
    runsOnNode: true,
  },
  {
    name: "app",
    files: /^src\/(?:app\/|[^/]+\.html$)/,
    mayImport: [
      ...models,
      ...sharedUi,
      ...["worker-client", "workers", "storage", "panes"],
      ...["feature-state", "feature-storage", "feature-transport", "feature-workers", "feature-ui"],
    ],
    packages: ["react", "react-dom", "@fontsource-variable/inter"],
  },
];

/** The other features that each feature may import. */
export const featureDependencies: Readonly<Record<string, readonly string[]>> = {
  backup: [],
  collaboration: [],
  guide: [],
  versions: [],
  interview: ["backup", "collaboration", "versions"],
};

/** The panes that each feature's UI extends and may therefore import. */
export const extendedPanes: Readonly<Record<string, readonly string[]>> = {
  collaboration: ["canvas", "export"],
  interview: ["home"],
};

/** Tests in every layer may use these packages and Node.js modules. */
export const testPackages: readonly string[] = [
  "vitest",
  "fast-check",
  "yaml",
  "ajv",
  "@modelcontextprotocol/client",
  "fake-indexeddb",
  "@testing-library/react",
  "@testing-library/user-event",
  "react",
  "react-dom",
  "valibot",
];

export interface SourceLocation {
  readonly path: string;
  readonly layer: Layer;
  readonly module: string | null;
}

/** Returns null if the file is in no layer, like those in `tests/` and `scripts/`. */
export function locate(path: string): SourceLocation | null {
  for (const layer of layers) {
    const match = layer.files.exec(path);
    if (match) return { path, layer, module: match[1] ?? null };
  }
  return null;
}

export function isTest(path: string): boolean {
  return /\.test\.tsx?$/.test(path);
}
