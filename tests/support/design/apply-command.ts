import type { Command, Design } from "#src/core/design/document.ts";

export function applyCommand<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const result = command(design, args);
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}
