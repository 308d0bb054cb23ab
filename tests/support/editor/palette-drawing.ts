import { kindDirectory as kinds } from "#library/catalog.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { required } from "#src/core/util/required.ts";
import { connect } from "#src/editor/canvas/edges/connect-gesture.ts";
import { applyKindFromName } from "#src/editor/shared/components/apply-kind-from-name.ts";
import { createNode, type NodeChoice } from "#src/editor/shared/components/node-creation.ts";
import { renameKeepingProduct } from "#src/editor/shared/components/product-commands.ts";
import { openEditableSession } from "./editable-session.ts";

/** Draws a diagram with the commands that the palette, the name field, and a dragged connection run. */
export class PaletteDrawing {
  readonly session = openEditableSession(emptyDesign("Drawn")).session;
  private readonly ids = new Map<string, string>();

  get design(): Design {
    return this.session.getDesign();
  }

  /** Finds a component by the name that was typed, which the editor can respell. */
  id(name: string): string {
    return required(this.ids.get(name), name);
  }

  add(choice: NodeChoice, name: string): void {
    const node = createNode(this.design, choice, { x: 300 * this.ids.size, y: 0 }, null);
    this.session.run("Add", addNode, { node, kinds });
    this.session.run("Rename", renameKeepingProduct, { id: node.id, name, oldName: node.name ?? "" });
    applyKindFromName(this.session, node.id, true);
    this.ids.set(name, node.id);
  }

  /** Connects each component of a chain such as "API -> Cache, Database" to those after it. */
  connect(chain: string): void {
    const [first = "", ...rest] = chain.split(" -> ");
    let caller = first;
    for (const step of rest) {
      for (const name of step.split(", ")) connect(this.session, { from: this.id(caller) }, this.id(name));
      caller = step;
    }
  }
}
