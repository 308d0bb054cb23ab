import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { marked } from "marked";
import { chromium } from "playwright";
import { extractText } from "unpdf";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import { resolveBin, root } from "../../scripts/lib/processes.mjs";
import { manualPages, readCodeBlocks } from "../docs/pages.ts";
import { provideBrowser } from "../support/browser.mjs";
import { findFreePort } from "../support/free-port.mjs";
import { isFullSize } from "../support/sample-size.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-package-"));
const bin = "node_modules/.bin/plimsoll";
const command = join(folder, bin);
/** Removes the variables that npm and Vitest set, to match a user's terminal. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:npm_(?!config_(?:registry|cache))|NODE_|VITEST)/.test(name)),
);
const run = (program: string, args: readonly string[], cwd = folder) =>
  spawnSync(program, args, { cwd, env, encoding: "utf8" });
const plimsoll = (line: string) => run(command, line.split(" "));
const read = (name: string) => readFileSync(join(folder, name), "latin1");

/** Returns the paths that a Markdown page's relative links and images point to, from the package's root. */
function listLinkedFiles(page: string, markdown: string): readonly string[] {
  return [...marked(markdown, { async: false }).matchAll(/<[^<>]+ (?:href|src)="(?![a-z]+:|#)([^"#]+)/g)].map(
    ([, link = ""]) => posix.join(posix.dirname(page), decodeURI(link)),
  );
}

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs `npx plimsoll`, and checks that the editor works, makes no external requests, and stops with npx. */
async function checkEditor(cwd: string): Promise<void> {
  const port = String(await findFreePort());
  const url = `http://localhost:${port}/`;
  const npx = spawn("npx", ["--offline", "plimsoll"], { cwd, env: { ...env, PORT: port }, stdio: "ignore" });
  onTestFinished(() => void npx.kill());
  const isServed = () =>
    fetch(url).then(
      ({ ok }) => ok,
      () => false,
    );
  await expect.poll(isServed, { timeout: 60_000 }).toBe(true);
  const browser = await chromium.launch({ executablePath: await provideBrowser() });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on(
    "request",
    (request) => /^http/.test(request.url()) && !request.url().startsWith(url) && errors.push(request.url()),
  );
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  await page.goto(url);
  await page.getByRole("button", { name: /^URL shortener/ }).click();
  await page.getByRole("group", { name: /^Redirect API, .*utilization/ }).waitFor();
  expect(errors).toEqual([]);
  npx.kill();
  await expect.poll(isServed, { timeout: 20_000 }).toBe(false);
}

/** Imports a Compose file with the installed command, and reads the PDF report of the result. */
async function checkComposeToPdf(cwd: string): Promise<void> {
  const services = {
    storefront: { image: "node:22", ports: ["80:3000"], depends_on: ["orders"], deploy: { replicas: 3 } },
    orders: { image: "postgres:16" },
  };
  writeFileSync(join(cwd, "compose.yaml"), stringify({ services }));
  for (const line of ["convert compose.yaml compose.json --rate 120", "report compose.json --out compose.pdf"]) {
    const { status, stderr } = run(join(cwd, bin), line.split(" "), cwd);
    expect(status, stderr).toBe(0);
  }
  expect(JSON.parse(readFileSync(join(cwd, "compose.json"), "utf8"))).toMatchObject({
    nodes: expect.arrayContaining([
      expect.objectContaining({ id: "storefront", settings: expect.objectContaining({ instances: 3 }) }),
    ]),
    edges: expect.arrayContaining([expect.objectContaining({ source: "storefront", target: "orders" })]),
  });
  const { text } = await extractText(new Uint8Array(readFileSync(join(cwd, "compose.pdf"))), { mergePages: true });
  for (const expected of [/storefront/, /orders/, /120\sreq\/s/]) expect(text).toMatch(expected);
}

describe("installed from a tarball", () => {
  let packed: { filename: string; size: number; files: { path: string }[] };

  beforeAll(() => {
    const packing = run(
      "npm",
      ["pack", "--json", "--silent", "--ignore-scripts=false", "--pack-destination", folder],
      root,
    );
    expect(packing.status, packing.stderr).toBe(0);
    [packed] = JSON.parse(packing.stdout);
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    const installing = run("npm", ["install", "--offline", "--omit=optional", "--no-audit", `./${packed.filename}`]);
    expect(installing.status, installing.stderr).toBe(0);
    writeFileSync(join(folder, "a.line.txt"), "web 100/s -> api x2 -> pg");
    plimsoll("convert a.line.txt a.json");
  }, 600_000);

  test("the package is small, has no dependencies, and includes third-party licenses", () => {
    expect(packed.size).toBeLessThan(10_000_000);
    const paths = packed.files
      .map(({ path }) => path)
      .filter((path) => !/^dist\/|^docs\/.*\.(?:gif|svg|webp)$/.test(path));
    expect(paths.sort()).toEqual(
      ["LICENSE", "README.md", "package.json", manifest.bin.plimsoll, ...manualPages].sort(),
    );
    expect(manifest).not.toHaveProperty("dependencies");
    const licenses = ["node", "editor"]
      .map((name) => read(`node_modules/plimsoll/dist/${name}/third-party-licences.md`))
      .join();
    for (const name of [
      "commander",
      "inter-ui",
      "dejavu-fonts-ttf",
      "assemblyscript",
      "@iconify-json/logos",
      "@likec4/icons",
      "aws-icons",
      "simple-icons",
      "@pydantic/genai-prices",
    ])
      expect(licenses).toContain(`## ${name} `);
    expect(read("node_modules/plimsoll/dist/node/third-party-licences.md")).toMatch(/^## assemblyscript .*^NOTICE:/ms);
  });

  test("the package is private, so npm refuses to publish it", () => {
    expect(JSON.parse(read("node_modules/plimsoll/package.json"))).toMatchObject({ private: true });
  });

  test("every relative link and image in the package's Markdown files points to a packed file", () => {
    expect(
      listLinkedFiles("docs/a.md", '[A](../b.md#c) ![D][d] <img src="e.png"> [F](https://f) `[G](g)`\n\n[d]: d.png'),
    ).toEqual(["b.md", "docs/d.png", "docs/e.png"]);
    const paths = packed.files.map(({ path }) => path);
    const broken = paths
      .filter((path) => path.endsWith(".md"))
      .flatMap((page) =>
        listLinkedFiles(page, read(`node_modules/plimsoll/${page}`))
          .filter((target) => !paths.includes(target))
          .map((target) => `${page} links to ${target}`),
      );
    expect(broken, 'Add the files to "files" in package.json').toEqual([]);
  });

  test("the installed CLI checks designs, imports Compose, and needs the optional packages only for PDF and PNG", async () => {
    expect(plimsoll("analyze a.json a.line.txt --check").status).toBe(0);
    expect(plimsoll("analyze a.json --check --load 1000").status).toBe(1);
    expect(plimsoll("analyze none.json a.json")).toMatchObject({
      status: 2,
      stdout: expect.stringContaining("Max throughput"),
    });
    for (const line of ["report a.json --out r.md", "report a.json --out r.html", "render a.json --out d.svg"]) {
      expect(plimsoll(line).status, line).toBe(0);
      expect(read(line.split(" ").at(-1) ?? "")).toContain("PostgreSQL");
    }
    const [pdf, png] = ["report a.json --out r.pdf", "render a.json --out d.png"];
    expect(plimsoll(pdf)).toMatchObject({ status: 2, stderr: expect.stringContaining("npm install @myriaddreamin/") });
    expect(plimsoll(png)).toMatchObject({ status: 2, stderr: expect.stringContaining("npm install @resvg/") });
    for (const name of Object.keys(manifest.optionalDependencies)) {
      const linkPath = join(folder, "node_modules", name);
      mkdirSync(dirname(linkPath), { recursive: true });
      symlinkSync(join(root, "node_modules", name), linkPath);
    }
    expect([plimsoll(png).status, read("d.png").slice(1, 4)]).toEqual([0, "PNG"]);
    await checkComposeToPdf(folder);
  });

  test("the installed library can be imported and has types", () => {
    const program = `import { analyze, readDesign } from "plimsoll";\nconst design = readDesign(${JSON.stringify(read("a.json"))});\n`;
    writeFileSync(join(folder, "use.js"), `${program}console.log(JSON.stringify(analyze(design)));`);
    expect(JSON.parse(run(process.execPath, ["use.js"]).stdout)).toEqual(
      JSON.parse(plimsoll("analyze a.json --json").stdout),
    );
    writeFileSync(join(folder, "use.ts"), `${program}analyze(design, { load: "2" });`);
    const checked = run(process.execPath, [
      resolveBin("typescript", "tsc"),
      "--noEmit",
      "--module",
      "nodenext",
      "use.ts",
    ]);
    expect(checked.stdout.trim()).toMatch(/^use\.ts\(3,\d+\).*'string' is not assignable to type 'number'\.$/);
  });

  test("a strict TypeScript program lists and compares proposals", () => {
    const program = [
      'import { compare, edit, readDesign } from "plimsoll";',
      'const design = readDesign("users 3k/s -> api x2 -> postgres");',
      'const edited = edit(design, { text: "api x4", proposal: "More" }).design;',
      "console.log(edited.proposals?.map(({ name }) => name));",
      'console.log(compare(design, edited, { proposal: "More" }).markdown);',
    ];
    writeFileSync(join(folder, "proposal.mts"), program.join("\n"));
    const flags = ["--strict", "--module", "nodenext"];
    const compiled = run(process.execPath, [resolveBin("typescript", "tsc"), ...flags, "proposal.mts"]);
    expect(compiled).toMatchObject({ status: 0, stdout: "" });
    expect(run(process.execPath, ["proposal.mjs"]).stdout).toMatch(/'More'.*2 → 4 instances/s);
  });

  test("the commands and code examples in the docs run", () => {
    const guide = "docs/automation.md";
    const runScript = (page: string): string => {
      writeFileSync(join(folder, "example.mjs"), readCodeBlocks(page, "js").join("\n"));
      return run(process.execPath, ["example.mjs"]).stdout;
    };
    const shop = readCodeBlocks("docs/reference/design-file.md", "json").at(-1) ?? "";
    writeFileSync(join(folder, "shop.plimsoll.json"), shop);
    writeFileSync(join(folder, "shop.line.txt"), readCodeBlocks(guide, "text").join("\n"));
    expect(plimsoll("analyze shop.line.txt --check").status).toBe(0);
    expect(readCodeBlocks(guide, "console")).toContain(runScript(guide).trim());
    expect(runScript("docs/reference/library.md")).toMatch(/^2 \d.*\n4 \d.*4 → 8 instances/s);
    expect(JSON.parse(plimsoll("schema").stdout)).toHaveProperty("properties.nodes");
  });

  test("the MCP server responds over standard input and output", async () => {
    const client = new Client({ name: "test", version: "1" });
    onTestFinished(() => client.close());
    await client.connect(new StdioClientTransport({ command, args: ["mcp"], cwd: folder }));
    const { content } = await client.callTool({
      name: "save_design",
      arguments: { design: "web 9/s -> api", file: "new.plimsoll.json" },
    });
    expect(content).toMatchObject([{ text: expect.stringContaining("Handles 9") }, { mimeType: "image/png" }]);
    expect(read("new.plimsoll.json")).toContain('"service"');
    expect(JSON.stringify(await client.readResource({ uri: "plimsoll://syntax" }))).toContain("# Text syntax");
  });

  test("npx plimsoll serves a working editor that makes no external requests, and stops with npx", () =>
    checkEditor(folder));
});

// npm installs every development dependency to build the clone, so this needs the registry and takes minutes.
if (isFullSize) {
  test("installed from a Git URL, the last commit serves the editor, imports Compose, and writes a PDF", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "plimsoll-git-"));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    writeFileSync(join(cwd, "package.json"), "{}");
    const commit = run("git", ["rev-parse", "HEAD"], root).stdout.trim();
    const url = `git+${pathToFileURL(resolve(root))}#${commit}`;
    const installing = run("npm", ["install", "--prefer-offline", "--no-audit", "--ignore-scripts=false", url], cwd);
    expect(installing.status, installing.stderr).toBe(0);
    await checkComposeToPdf(cwd);
    await checkEditor(cwd);
  });
}
