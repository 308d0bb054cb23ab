import type { Page } from "@playwright/test";

export async function createTouchInput(page: Page, pace?: { readonly secondsApart: number }) {
  const touch = await page.context().newCDPSession(page);
  let timestamp = Date.now() / 1000;
  return (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: { x: number; y: number }[]) => {
    timestamp += pace?.secondsApart ?? 0;
    return touch.send("Input.dispatchTouchEvent", { type, touchPoints, ...(pace === undefined ? {} : { timestamp }) });
  };
}
