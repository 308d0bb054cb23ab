import { kindDirectory } from "#library/catalog.ts";
import { setDesignCardStyle } from "#src/analysis/editing/drawing/fit-card-styles.ts";
import { setStyle } from "#src/core/design/commands/style-commands.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import { cardStyleOf } from "#src/core/design/style/card-style.ts";
import { isOverridden, type StyledItem, styleKeysOf, styleValueOf } from "#src/core/design/style/item-style.ts";
import { type Style, type StyleKey, type StyleValue, styleValues } from "#src/core/design/style/style.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Action, requireEditable } from "./actions.ts";
import type { Session, SessionState } from "./session.ts";
import { withShapeGrowth } from "./shape-growth.ts";

/** Null is the default color, or the dash that follows the item's type. */
export type StyleOption = StyleValue<StyleKey> | null;

/** In display order. */
export const styleTitles: ReadonlyMap<StyleKey, string> = new Map([
  ["color", "Color"],
  ["cardStyle", "Card style"],
  ["line", "Line shape"],
  ["dash", "Dash"],
  ["weight", "Thickness"],
  ["heads", "Arrowheads"],
  ["textSize", "Text size"],
  ["align", "Text alignment"],
]);

export function styleOptionTitle(key: StyleKey, option: StyleOption): string {
  if (option === null) return key === "color" ? "Default color" : "Automatic";
  return option === "grey" ? "Gray" : capitalize(option);
}

export function selectedItems({ diagram, selectedNodes, selectedEdges }: SessionState): readonly StyledItem[] {
  return [...selectedNodes, ...selectedEdges].flatMap((id) => canvasItem(diagram, id) ?? diagram.edges.get(id) ?? []);
}

function defaultStyleOf(item: StyledItem): Style {
  const base: Style = {
    textSize: "small",
    align: "left",
    line: "elbow",
    weight: "thin",
    heads: "end",
    cardStyle: "card",
  };
  if ("shape" in item || "outline" in item) return { ...base, align: "center", dash: "solid" };
  return "ends" in item ? { ...base, line: "straight", dash: "dotted" } : base;
}

export interface StyleChoice {
  readonly options: readonly StyleOption[];
  /** Undefined if the items differ, or have an exact value. */
  readonly current: StyleOption | undefined;
}

/** Returns null if the property applies to none of the items. */
export function styleChoiceOf(items: readonly StyledItem[], key: StyleKey): StyleChoice | null {
  const styled = items.filter((item) => styleKeysOf(item, kindDirectory.isContainer).includes(key));
  if (styled.length === 0) return null;
  const [first, ...others] = new Set(
    styled.map((item) =>
      isOverridden(item, key) ? undefined : (styleValueOf(item, key) ?? defaultStyleOf(item)[key] ?? null),
    ),
  );
  const hasNamedDefault = styled.every((item) => key in defaultStyleOf(item));
  return {
    options: hasNamedDefault ? styleValues[key] : [null, ...styleValues[key]],
    current: others.length === 0 ? first : undefined,
  };
}

function changeLabel(key: StyleKey, option: StyleOption): string {
  const title = styleTitles.get(key);
  const label = option === null ? `reset ${title}` : `set ${title} to ${styleOptionTitle(key, option)}`;
  return capitalize(label.toLowerCase());
}

export function styleSelection(session: Session, key: StyleKey, option: StyleOption): void {
  const { selectedNodes, selectedEdges } = session.getState();
  const ids = [...selectedNodes, ...selectedEdges];
  session.runOrNotify(changeLabel(key, option), withShapeGrowth(setStyle), {
    ids,
    style: { [key]: option },
    kinds: kindDirectory,
  });
}

function iconStyleAction(session: Session): Action {
  const isOn = (): boolean => cardStyleOf(session.getDiagram(), kindDirectory.isContainer) === "icon";
  return {
    id: "icon-style",
    name: "Show components as icons",
    group: "edit",
    keywords: ["card style", "cloud diagram", "aws"],
    disabledReason: requireEditable,
    isOn,
    run: () => {
      const cardStyle = isOn() ? "card" : "icon";
      session.runOrNotify(`Show components as ${cardStyle}s`, setDesignCardStyle, { cardStyle });
    },
  };
}

/** Returns one action for each value of each style property. Running an action that's on restores the default. */
export function styleActions(session: Session): readonly Action[] {
  function createAction(key: StyleKey, option: StyleOption): Action {
    const choiceIn = (state: SessionState) => styleChoiceOf(selectedItems(state), key);
    const isOn = (): boolean => choiceIn(session.getState())?.current === option;
    return {
      id: `${key === "color" ? "highlight" : `style-${key.toLowerCase()}`}-${option ?? "none"}`,
      name: changeLabel(key, option),
      group: "edit",
      keywords: key === "color" ? ["style", "marker", "highlight"] : ["style"],
      disabledReason: (state) => (choiceIn(state) ? requireEditable(state) : "Select an item that has this style."),
      isOn,
      run: () => styleSelection(session, key, isOn() ? null : option),
    };
  }
  return [
    ...[...styleTitles.keys()].flatMap((key) => styleValues[key].map((value) => createAction(key, value))),
    createAction("color", null),
    createAction("dash", null),
    iconStyleAction(session),
  ];
}
