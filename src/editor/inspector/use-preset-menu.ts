import { productOfPreset } from "#src/core/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { shardingSettings } from "#src/core/component-api/sharding.ts";
import type { DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { applyPreset } from "#src/editor/shared/product-commands.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import type { MenuEntry } from "#src/editor/widgets/menu.tsx";

/** Returns menu entries for a component type's presets, such as products and instance sizes. */
export function usePresetMenu(node: DesignNode, kind: ComponentKind | undefined): readonly MenuEntry[] {
  const session = useSessionCommands();
  return (kind?.presets ?? []).map(({ title, settings }) => ({
    id: title,
    label: title,
    onSelect: () => {
      const error = session.run(`Use ${title} for ${node.name ?? node.id}`, applyPreset, {
        id: node.id,
        settings: { ...topologySettingsOf(node), ...plainSettings(settings) },
        product: kind && productOfPreset(title, kind),
      });
      if (error !== null) session.notify("problem", error);
    },
  }));
}

/** A preset replaces the other settings, but choosing a machine size must not undo the sharding. */
function topologySettingsOf({ settings = {} }: DesignNode): Settings {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => Object.hasOwn(shardingSettings, name)));
}

/** Keeps only primitive values. The command validates them like any other settings. */
function plainSettings(settings: Readonly<Record<string, unknown>>): Settings {
  const plain = Object.entries(settings).filter(
    (entry): entry is [string, JsonValue & (string | number | boolean | null)] =>
      entry[1] === null || ["string", "number", "boolean"].includes(typeof entry[1]),
  );
  return Object.fromEntries(plain);
}
