/**
 * Makes React work with the browser's page translation, which replaces text nodes with elements. React still references
 * the original nodes, so updates would be invisible and removals would crash the component. This patch puts an original
 * node back whenever React touches it, and the browser then translates it again.
 */
export function supportBrowserTranslation(page: Document): void {
  const observer = new MutationObserver((changes) => {
    for (const { type, target, removedNodes, addedNodes, previousSibling, nextSibling } of changes) {
      if (type === "characterData") {
        restoreOriginalText(target);
        continue;
      }
      for (const text of removedNodes) {
        if (!(text instanceof Text) || text.parentNode !== null || removedByApp.has(text)) continue;
        const translation = [...addedNodes, previousSibling, nextSibling].find(isTranslation);
        if (translation === undefined) continue;
        translations.set(text, translation);
        originals.set(translation, [...(originals.get(translation) ?? []), text]);
        observer.observe(text, { characterData: true });
      }
    }
  });
  observer.observe(page.body, { childList: true, subtree: true });

  const { removeChild, insertBefore } = Node.prototype;
  Node.prototype.removeChild = function <Child extends Node>(this: Node, child: Child): Child {
    if (child.parentNode !== this) restoreOriginalText(child);
    if (child instanceof Text) removedByApp.add(child);
    removeChild.call(this, child);
    return child;
  };
  // Some libraries append by calling `insertBefore` with an omitted or undefined second argument.
  Node.prototype.insertBefore = function <Child extends Node>(this: Node, child: Child, before?: Node | null): Child {
    if (before instanceof Node && before.parentNode !== this) restoreOriginalText(before);
    insertBefore.call(this, child, before ?? null);
    return child;
  };
}

/** Text nodes that the app removed, as opposed to nodes that a translation replaced. */
const removedByApp = new WeakSet<Node>();
/** Maps each original text node to its translation element, and each element to its original nodes in order. */
const translations = new WeakMap<Node, Element>();
const originals = new WeakMap<Element, readonly Text[]>();

/** Only browser translators insert `<font>` elements. */
function isTranslation(node: Node | null): node is Element {
  return node instanceof Element && node.localName === "font";
}

function restoreOriginalText(text: Node): void {
  const translation = translations.get(text);
  if (translation !== undefined) {
    translation.replaceWith(...(originals.get(translation) ?? []));
    for (const original of originals.get(translation) ?? []) translations.delete(original);
    originals.delete(translation);
    return;
  }
  // Some translators wrap the original text node instead of replacing it.
  let wrapper = text.parentElement;
  while (isTranslation(wrapper) && isTranslation(wrapper.parentElement)) wrapper = wrapper.parentElement;
  if (isTranslation(wrapper)) wrapper.replaceWith(text);
}
