import { type ComponentProps, useCallback } from "react";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import { findById } from "#src/core/util/collections.ts";
import type { Tool } from "#src/editor/session/session.ts";
import { addToSelectedDatabase } from "#src/editor/shared/components/add-to-database.ts";
import { pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { useActionStore, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { type ComponentDragProps, useComponentDrag } from "./use-component-drag.ts";

type ButtonProps = ComponentDragProps & Pick<ComponentProps<"button">, "aria-pressed" | "onClick">;

/** Returns the props of a button that adds a component: by a drag, by a click and then a canvas click, or by Enter. */
export function useComponentButton(choice: ComponentChoice, onDrop?: () => void): ButtonProps {
  const session = useSessionCommands();
  const addAtCenter = useAddAtCenter();
  const isPending = useSession(({ tool }) => {
    const pending = pendingComponent(tool);
    return pending?.kind === choice.kind && pending.preset === choice.preset && pending.product === choice.product;
  });
  return {
    "aria-pressed": isPending,
    ...useComponentDrag(choice, onDrop),
    onClick({ detail }) {
      if (addToSelectedDatabase(session, choice.kind)) return;
      // `detail` is 0 if the click came from a keyboard or a screen reader, which has no pointer position.
      if (detail === 0) addAtCenter(choice);
      else session.setTool(isPending ? "select" : placementTool(choice));
    },
  };
}

/** Returns a function that adds a component at the center of the viewport. */
export function useAddAtCenter(): (choice: ComponentChoice) => void {
  const session = useSessionCommands();
  const actions = useActionStore();
  return useCallback(
    (choice) => {
      session.setTool(placementTool(choice));
      findById(actions.getState().actions, "place-armed")?.run();
    },
    [session, actions],
  );
}

function placementTool({ kind, ...choice }: ComponentChoice): Tool {
  return { insert: kind, ...choice };
}
