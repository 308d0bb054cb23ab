import type { Locator, Page } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import { expect } from "./test.ts";

interface StyleOptions {
  Color: "Default color" | "Gray" | "Red" | "Orange" | "Yellow" | "Green" | "Teal" | "Blue" | "Violet";
  "Line shape": "Straight" | "Elbow" | "Curved";
  Dash: "Automatic" | "Solid" | "Dashed" | "Dotted";
  Thickness: "Thin" | "Medium" | "Thick";
  Arrowheads: "None" | "End" | "Both";
  "Text size": "Small" | "Medium" | "Large";
  "Text alignment": "Left" | "Center" | "Right";
}

export const styleBar = (page: Page): Locator => page.getByRole("toolbar", { name: /^Actions for/ });

/** Styles the selection by mouse. */
export async function setStyle<Property extends keyof StyleOptions>(
  page: Page,
  property: Property,
  value: StyleOptions[Property],
): Promise<void> {
  const button = (name: string | RegExp) => styleBar(page).getByRole("button", { name, exact: true });
  await button(new RegExp(`^${property}:`)).click();
  await page.getByRole("menuitemcheckbox", { name: value, exact: true }).click();
  await expect(button(`${property}: ${value}`)).toBeFocused();
}

/** Clicks a tool in the top bar, such as "Add container", and then a type in its strip, such as "Region". */
export async function chooseTool(page: Page, tool: string, type?: string): Promise<void> {
  const click = (toolbar: string, name: string) =>
    page.getByRole("toolbar", { name: toolbar, exact: true }).getByRole("button", { name, exact: true }).click();
  await click("Tools", tool);
  if (type !== undefined) await click("Type to draw", type);
}

export async function dragBetween(page: Page, from: Position, to: Position): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
}

/** Draws and names a component, shape, or container between two corners, in client pixels. */
export async function drawBox(page: Page, type: string, from: Position, to: Position, name: string): Promise<void> {
  const isBox = ["Component", "Rectangle", "Ellipse", "Diamond"].includes(type);
  await chooseTool(page, isBox ? "Add component or shape" : "Add container", type);
  await dragBetween(page, from, to);
  await expect(page.locator(".react-flow__node").getByRole("textbox")).toBeFocused();
  await page.keyboard.type(name);
  await page.keyboard.press("Enter");
}
