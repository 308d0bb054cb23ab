// Each page imports this first, so that an outdated browser stops before any code opens storage. The recovery page is
// exempt, because it only reads, and users can't update the browser on every device.

/** In every browser, this was the last feature of `lib` in tsconfig.json to ship. */
const isSupported = typeof globalThis.Iterator?.concat === "function";

if (!isSupported && location.hash !== "#/recover") {
  const message = "This browser is too old for Plimsoll. Update it, and then reload this page.";
  const notice = document.createElement("p");
  notice.style.padding = "24px";
  notice.append(message);
  // The embedded page has no root, and no stored designs.
  if (document.getElementById("root") !== null) {
    const link = Object.assign(document.createElement("a"), { href: "#/recover", text: "download them" });
    notice.append(" Your designs are still in this browser, and you can ", link, ".");
    window.addEventListener("hashchange", () => location.reload());
  }
  document.body.replaceChildren(notice);
  throw new Error(message);
}
