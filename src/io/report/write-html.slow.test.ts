import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { once } from "#src/core/util/once.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { hostileDesign, hostileNames, templateDesign } from "#tests/support/io/sample-designs.ts";
import { buildReport } from "./build-report.ts";
import { writeHtml } from "./write-html.ts";

test("the HTML report is one file under 300 kB with no scripts or external resources, and opens as the design that it embeds", async () => {
  const design = await templateDesign("url-shortener");
  const page = await writeHtml(buildReport({ ...contextOf(design), designFile: printDesignFile(design) }));
  expect(page.length).toBeLessThan(300_000);
  expect(page).not.toMatch(/<script|<link|<iframe|\ssrc=|\son\w+=|url\((?!data:font|#)/i);
  expect(page).toContain("default-src 'none'");
  const opened = openFile("report.html", new TextEncoder().encode(page), kindDirectory);
  expect(opened.ok && printDesignFile(opened.value)).toBe(printDesignFile(design));
});

const fullPageOf = (name: string): Promise<string> =>
  writeHtml(buildReport(contextOf(hostileDesign(name)), { isFull: true }));
const plainPage = once(() => fullPageOf("API"));

test.each(hostileNames)("the name %j doesn't inject HTML", async (name) => {
  const hostile = await fullPageOf(name);
  const plain = await plainPage();
  const tagsOf = (page: string) =>
    new Set(
      page
        .replace(/<metadata>.*?<\/metadata>/gs, "")
        .match(/<[a-z!][\w-]*/gi)
        // A long name takes the space of its icon, which has the only circles.
        ?.filter((tag) => tag !== "<bdi" && tag !== "<circle"),
    );
  expect([...tagsOf(hostile)].toSorted()).toEqual([...tagsOf(plain)].toSorted());
});

test("right-to-left names are isolated so that they don't reorder punctuation", async () => {
  const page = await writeHtml(buildReport(contextOf(hostileDesign("خدمة الطلبات"))));
  expect(page).toContain('<h1 id="top"><bdi>خدمة الطلبات</bdi></h1>');
});
