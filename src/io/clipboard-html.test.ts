import { expect, test } from "vitest";
import { readClipboardHtml, toClipboardHtml } from "./clipboard-html.ts";

const payload = '{ "name": "Sözen & <b>\\"Söhne\\"</b> 🎫" }';
const html = toClipboardHtml(payload, 'A <-> "B & C"\n');

test("toClipboardHtml stores the components in an attribute and shows the text syntax", () => {
  expect(html).toMatch(/^<pre data-plimsoll="[A-Za-z0-9+/=]+">A &#60;-&#62; "B &#38; C"\n<\/pre>$/);
  expect(readClipboardHtml(html)).toBe(payload);
});

test("readClipboardHtml finds the components inside the markup that browsers add", () => {
  expect(readClipboardHtml(`<html>\r\n<body>\r\n<!--StartFragment-->${html}<!--EndFragment--></body></html>`)).toBe(
    payload,
  );
});

test.each(["", "<p>web -> api</p>", '<pre data-plimsoll="">x</pre>', '<pre data-plimsoll="abc">x</pre>'])(
  "readClipboardHtml returns null for %s",
  (other) => {
    expect(readClipboardHtml(other)).toBeNull();
  },
);
