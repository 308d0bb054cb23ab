import { joiningJourney, joiningRow } from "#src/analysis/editing/journeys/toggle-connection.ts";
import type { Command } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectedRowOf } from "./selected-row.ts";

/**
 * Makes the connections that a command draws join the selected row or journey, or else the view's, in the same undo
 * step. With `keepsGuesses`, a row stays a row.
 */
export function inSelectedJourney<Args>(session: Session, command: Command<Args>, keepsGuesses = false): Command<Args> {
  const id = selectedRowOf(session) ?? session.getDiagram().shown?.view.journey;
  if (id === undefined) return command;
  return keepsGuesses ? joiningJourney(command, journeyIdOf(id), true) : joiningRow(command, id);
}
