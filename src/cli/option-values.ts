import { InvalidArgumentError, Option } from "commander";
import { isIsoDate, type NumberRule, numberRules } from "#src/api/options.ts";
import { defaultPaperSize, paperSizes } from "#src/io/report/page-layout.ts";

export function createNumberParser({ expected, isValid }: NumberRule): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (text.trim() === "" || !Number.isFinite(value) || !isValid(value))
      throw new InvalidArgumentError(`expected ${expected}`);
    return value;
  };
}

export const collect = (value: string, values: readonly string[] = []): readonly string[] => [...values, value];

/** Rejects a repeated option, whose earlier value would otherwise be ignored. */
export function once(text: string, previous: string | undefined): string {
  if (previous !== undefined) throw new InvalidArgumentError("expected this option only once");
  return text;
}

export function parseDateOption(text: string): string {
  if (!isIsoDate(text)) throw new InvalidArgumentError("expected a date in YYYY-MM-DD format");
  return text;
}

export const loadOption = () =>
  new Option("--load <multiple>", "multiple of the peak load")
    .argParser(createNumberParser(numberRules.load))
    .default(1);

export const proposalOption = () =>
  new Option("--proposal <name>", "use a proposal instead of the current design (name or ID)").argParser(once);

export const paperOption = () =>
  new Option("--paper <size>", "paper size of a PDF or a printed HTML file")
    .choices(paperSizes)
    .default(defaultPaperSize)
    .argParser((text) => {
      const size = paperSizes.find((each) => each === text.toLowerCase());
      if (size === undefined) throw new InvalidArgumentError(`expected ${paperSizes.join(" or ")}`);
      return size;
    });

export const fontOption = () =>
  new Option("--font <file>", "fallback font for characters that Inter and DejaVu Sans lack (repeatable)").argParser(
    collect,
  );

export const embedDesignOption = (): Option =>
  new Option("--embed-design", "embed the design, with what a view hides, so that Plimsoll can open the output");
