import { fromJsonSchema, type JsonSchemaType } from "@modelcontextprotocol/server";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { type InputName, inputs } from "./inputs.ts";
import type { Tool, ToolArguments } from "./tool.ts";

interface ValueSchema {
  readonly type?: string;
  readonly anyOf?: readonly ValueSchema[];
  readonly enum?: readonly string[];
  readonly items?: ValueSchema | undefined;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** Returns a tool's input schema. Its errors name each argument and its valid values, so a model can correct a call. */
export function argumentSchema(tool: Tool): ReturnType<typeof fromJsonSchema<ToolArguments>> {
  const schema = {
    type: "object",
    properties: Object.fromEntries(tool.argumentNames.map((name) => [name, inputs[name]])),
    ...(tool.required && { required: tool.required }),
    additionalProperties: false,
  };
  const standard = fromJsonSchema<ToolArguments>(schema as JsonSchemaType)["~standard"];
  const validate: typeof standard.validate = async (args) => {
    const result = await standard.validate(args);
    return result.issues ? { issues: [{ message: await describeErrors(tool, Object(args)) }] } : result;
  };
  return { "~standard": { ...standard, validate } };
}

async function describeErrors({ argumentNames, required }: Tool, args: Record<string, unknown>): Promise<string> {
  const errors: string[] = [];
  for (const name of argumentNames) {
    const { issues } = await fromJsonSchema(inputs[name] as JsonSchemaType)["~standard"].validate(args[name]);
    if (name in args ? issues : required?.includes(name))
      errors.push(`"${name}" ${name in args ? "" : "is required, and "}must be ${describeValues(inputs[name])}.`);
  }
  const unknown = Object.keys(args).filter((name) => !argumentNames.includes(name as InputName));
  for (const name of unknown.slice(0, 10).map((text) => text.slice(0, 60))) {
    const closest = findClosestMatch(name, argumentNames);
    errors.push(`Unknown argument "${name}".${closest === null ? "" : ` Did you mean "${closest}"?`}`);
  }
  if (unknown.length > 0) errors.push(`Valid arguments: ${argumentNames.join(", ")}.`);
  return errors.join(" ");
}

function describeValues({ type = "", anyOf, enum: values, items, minimum, maximum }: ValueSchema): string {
  if (anyOf) return anyOf.map(describeValues).join(" or ");
  if (values) return `one of: ${values.join(", ")}`;
  if (items?.enum) return `an array of any of: ${items.enum.join(", ")}`;
  if (items) return `an array of ${items.type}s`;
  const noun = `${/^[aio]/.test(type) ? "an" : "a"} ${type}`;
  if (minimum !== undefined) return `${noun} of at least ${minimum}`;
  return maximum === undefined ? noun : `${noun} of at most ${maximum}`;
}
