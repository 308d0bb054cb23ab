/** The instructions of a build stage, including those that it inherits. */
export interface BuildStage {
  readonly image: string;
  readonly entrypoint?: string;
  readonly cmd?: string;
  /** The arguments of each ENV instruction, one per line. */
  readonly env: string;
  /** The arguments of each COPY instruction, one per line. */
  readonly copy: string;
}

/** Returns the target stage, which defaults to the last one. Build arguments aren't substituted. */
export function parseDockerfile(text: string, target?: string): BuildStage | undefined {
  const stages = new Map<string, BuildStage>();
  let name = "";
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim());
  const code = lines.filter((line) => /^[^#]/.test(line)).join("\n");
  for (const line of code.replaceAll("\\\n", " ").split("\n")) {
    const [first = "", ...words] = line.split(/\s+/);
    const [key, value, stage] = [first.toLowerCase(), words.join(" "), stages.get(name)];
    // A here-document can contain Python's "from x import y".
    if (key === "from" && !words.includes("import")) {
      const [image = "", , alias = ""] = value
        .toLowerCase()
        .replace(/^--\S+ /, "")
        .split(" ");
      name = alias;
      stages.set(name, stages.get(image) ?? { image, env: "", copy: "" });
    } else if (stage && (key === "cmd" || key === "entrypoint"))
      stages.set(name, { ...stage, [key]: value.replace(/^\[ ?"|" ?, ?"|" ?\]$/g, " ").trim() });
    else if (stage && (key === "env" || key === "copy"))
      stages.set(name, { ...stage, [key]: `${stage[key]}\n${value}` });
  }
  return stages.get(target?.toLowerCase() || name);
}
