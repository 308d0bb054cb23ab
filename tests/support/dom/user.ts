import "@testing-library/jest-dom/vitest";
import { type ByRoleMatcher, configure, waitFor, within } from "@testing-library/dom";
import { userEvent } from "@testing-library/user-event";
import { expect } from "vitest";

configure({
  // This only catches hangs. The engine shares the thread, and a shared machine can be five times slower.
  asyncUtilTimeout: 60_000,
  // The default prints the whole DOM after every attempt of a query, which is slow.
  getElementError: (message) => new Error(message ?? ""),
});

type Name = string | RegExp;

export function find(role: ByRoleMatcher, name: Name, parent: HTMLElement = document.body): Promise<HTMLElement> {
  return within(parent).findByRole(role, { name });
}

/** Waits until the element is present and enabled, and clicks it. */
export async function click(role: ByRoleMatcher, name: Name, parent: HTMLElement = document.body): Promise<void> {
  const query = (): HTMLElement => within(parent).getByRole(role, { name });
  await waitFor(() => expect(query()).toBeEnabled());
  // Query again and click without a delay, so that a new report can't replace the element in between.
  await userEvent.click(query(), { delay: null });
}

/** Replaces a field's text in one edit, and returns the field. */
export async function fill(name: Name, text: string): Promise<HTMLElement> {
  const field = await find("textbox", name);
  await userEvent.click(field);
  await userEvent.keyboard("{Control>}a{/Control}");
  await userEvent.paste(text);
  return field;
}

/** Like `fill`, followed by Enter. */
export async function enter(name: Name, text: string): Promise<HTMLElement> {
  const field = await fill(name, text);
  await userEvent.keyboard("{Enter}");
  return field;
}

export async function choose(name: Name, option: string): Promise<void> {
  await userEvent.selectOptions(await find("combobox", name), option);
}

export async function pressUndo(): Promise<void> {
  await userEvent.keyboard("{Control>}z{/Control}");
}

export async function expectText(element: HTMLElement, text: Name): Promise<void> {
  await waitFor(() => expect(element).toHaveTextContent(text));
}

/** Returns a section of the open tab or page, and expands it if it's collapsed. */
export async function openSection(title: string): Promise<HTMLElement> {
  const section = await find("region", title);
  const toggle = section.querySelector(":scope > header [aria-expanded=false]");
  if (toggle !== null) await userEvent.click(toggle);
  return section;
}
