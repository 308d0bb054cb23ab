/** Matches a statement that D2 has and that the text syntax doesn't. */
const keyword =
  /(?:^|[{;.])[ \t]{0,99}(?:shape: ?"?(?:rectangle|square|page|document|cylinder|queue|package|step|stored_data|(?:c4-)?person|diamond|oval|circle|hexagon|cloud|image|text|sql_table|sequence_diagram)\b|style\.[a-z-]+:)|^[ \t]*(?:direction: ?(?:up|down|left|right)[ \t]*$|(?:vars|classes|layers|steps|scenarios): ?\{|```d2[ \t]*$|\.\.\.@\w)/m;
const connection = /^[ \t]*([\p{L}"'_][^\n:{}=#<>]{0,200}?) ?(?:<?-+>|<-+|--) ?[\p{L}"'_]/gmu;
const declaration = /^[ \t]*([\p{L}"'_][^\n:{}=#<>]{0,100}): ?(.*)/gmu;

/** Plain arrows such as "a -> b" aren't enough, because they're also text syntax. */
export function detect(text: string): boolean {
  if (/^\s*[<[{]/.test(text)) return false;
  const sources = new Set([...text.matchAll(connection)].map(([, source]) => source));
  if (keyword.test(text)) return sources.size > 0 || /(?:shape|icon): ?[^\s"']/.test(text);
  const declarations = sources.size === 0 ? [] : [...text.matchAll(declaration)];
  const labeled = declarations.filter(([, key, label = ""]) => sources.has(key) && /^[\p{L}"]/u.test(label));
  return labeled.length > 1 || declarations.some(([, , label = ""]) => label.trimEnd().endsWith("{"));
}
