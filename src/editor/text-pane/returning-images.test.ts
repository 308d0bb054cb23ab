import { describe, expect, it } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { setIcon } from "#src/core/design/commands/set-icon.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { indexById } from "#src/core/util/collections.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { testPng } from "#tests/support/design/sample-images.ts";
import { drawInProposal } from "#tests/support/editor/draw-in-proposal.ts";
import { openTextDocument } from "#tests/support/editor/text-document.ts";

type TextDocument = ReturnType<typeof openTextDocument>;

const rest = "users 500/s -> api";
const text = `${rest}\napi -> billing`;
const shop = withLayout(editText(emptyDesign(), text).design);
const logo = testPng("img");
const otherLogo = testPng("img", 5, 5);

function upload(document: TextDocument, id: string, icon: DesignImage | null): void {
  expect(document.session().run("Set icon", setIcon, { ids: [id], icon })).toBeNull();
}

function iconOf({ nodes, images }: Design, id: string): string | undefined {
  return images.get(nodes.get(id)?.image ?? "")?.data;
}

describe.each([false, true])("an uploaded image (watched file: %s)", (isLiteral) => {
  it.each([false, true])("leaves and returns with its component (reload: %s)", async (reloads) => {
    const document = openTextDocument(shop, { isLiteral });
    upload(document, "billing", logo);
    const original = document.design();
    document.setText(rest);
    expect(printDesignFile(document.design())).not.toContain(logo.data);
    if (reloads) await document.reload();
    document.setText(text);
    expect(diffDesigns(original, document.design())).toEqual({});
    expect(document.session().getState().removedItems.images).toBeUndefined();
  });

  it("returns with its view", async () => {
    const bounds = { position: { x: 0, y: 300 }, size: { width: 40, height: 30 } };
    const photo: Annotation = { id: "photo", type: "image", image: logo.id, ...bounds };
    const views = indexById([{ id: "front", name: "Front", members: ["api"], annotations: [photo] }]);
    const document = openTextDocument({ ...shop, views, images: indexById([logo]) }, { isLiteral });
    const original = document.design();
    document.setText(text);
    expect(printDesignFile(document.design())).not.toContain(logo.data);
    await document.reload();
    document.setText(showText(original).text);
    expect(document.design()).toMatchObject({ views: original.views, images: original.images });
  });

  it("isn't confused with an image that took its ID", () => {
    const document = openTextDocument(shop, { isLiteral });
    upload(document, "billing", logo);
    document.setText(rest);
    upload(document, "api", otherLogo);
    document.setText(text);
    expect(iconOf(document.design(), "billing")).toBe(logo.data);
    expect(iconOf(document.design(), "api")).toBe(otherLogo.data);
  });

  it("returns if its other use ended in the meantime", () => {
    const document = openTextDocument(shop, { isLiteral });
    upload(document, "billing", logo);
    upload(document, "api", logo);
    document.setText(rest);
    upload(document, "api", null);
    document.setText(text);
    expect(iconOf(document.design(), "billing")).toBe(logo.data);
  });

  it("stays if a proposal also shows it", () => {
    const block = 'proposal "Cache" { api -> redis }';
    const document = openTextDocument(shop, { isLiteral });
    document.setText(`${text}\n${block}`);
    upload(document, "billing", logo);
    drawInProposal(document.session(), "Cache", logo);
    document.setText(`${rest}\n${block}`);
    expect([...document.design().images.values()]).toEqual([logo]);
  });
});

it("keeps the images of two branches apart if they have different names on one line", () => {
  const document = openTextDocument(shop, { isLiteral: true });
  upload(document, "billing", logo);
  document.setText(text.replace("billing", "mail"));
  upload(document, "billing", otherLogo);
  document.setText(text);
  expect(iconOf(document.design(), "billing")).toBe(logo.data);
});
