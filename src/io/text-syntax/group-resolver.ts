import { kindDirectory } from "#library/catalog.ts";
import { tierOf } from "#src/analysis/inference/orient-lines.ts";
import { isConsumerKind, roleOf } from "#src/analysis/inference/sketch.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";

type Member = Pick<DesignNode, "id" | "kind" | "name" | "parent">;
type Link = Pick<DesignEdge, "source" | "target">;

/** Picks the members of a group that a connection to or from the group attaches to. */
export class GroupResolver {
  readonly #nodes: Map<string, Member>;
  readonly #children: Map<string | undefined, Member[]>;
  readonly #findLinks: () => Iterable<Link>;
  readonly #members = new Map<string, readonly Member[]>();
  #links: readonly Link[] | undefined;

  /** @param findLinks returns all calls, including those that aren't added yet */
  constructor(nodes: Iterable<Member>, findLinks: () => Iterable<Link>) {
    this.#findLinks = findLinks;
    this.#nodes = indexById([...nodes]);
    this.#children = Map.groupBy(this.#nodes.values(), ({ parent }) => parent);
  }

  /**
   * Returns the components that one end of a connection attaches to, with a note for the user.
   * - A component or an empty group: itself.
   * - A target group: its first member that no other member calls.
   * - A source group: its last member that calls no other member.
   * Other members that qualify and have the same type are also included, as are those that would otherwise be idle.
   */
  resolve(link: Link, end: keyof Link): { readonly ids: readonly string[]; readonly note: string | null } {
    const id = link[end];
    const other = end === "source" ? link.target : link.source;
    const group = this.#nodes.get(id);
    if (!kindDirectory.isContainer(group?.kind ?? "")) return { ids: [id], note: null };
    const key = JSON.stringify([
      id,
      end,
      this.#nodes.get(other)?.parent === undefined ? this.#nodes.get(other)?.kind : [other],
    ]);
    const members = this.#members.getOrInsertComputed(key, () => this.#choose(id, end, other));
    if (members.length === 0) return { ids: [id], note: null };
    const names = formatNameList(members.map(recordName));
    const chosen = members.length === 1 ? names : `${formatQuantity(members.length, "member")}: ${names}`;
    const note = `The connection ${end === "source" ? "from" : "to"} ${group?.name || id} applies to ${chosen}.`;
    return { ids: idsOf(members), note };
  }

  #choose(group: string, end: keyof Link, other: string): readonly Member[] {
    const members = this.#descendants(group).filter(({ id }) => id !== other);
    const otherKind = this.#nodes.get(other)?.kind ?? "";
    const fitting = members.filter(({ kind }) =>
      end === "target" ? isUsualCall(otherKind, kind) : isUsualCall(kind, otherKind),
    );
    const all = fitting.length > 0 ? fitting : members;
    const ids = new Set(idsOf(all));
    this.#links ??= [...this.#findLinks()];
    const inner = new Set(
      this.#links.filter(({ source, target }) => ids.has(source) && ids.has(target)).map((link) => link[end]),
    );
    const outer = all.filter(({ id }) => !inner.has(id));
    const candidates = outer.length > 0 ? outer : all;
    const isEntered = end === "target" && roleOf(otherKind) === "source";
    const router = isEntered ? candidates.find(({ kind }) => stageOf(kind) < 0) : undefined;
    const leader = router ?? candidates.at(end === "source" ? -1 : 0);
    const connected = new Set(this.#links.map((link) => link[end]));
    const isPeer = ({ kind }: Member): boolean => stageOf(kind) === stageOf(leader?.kind ?? "");
    return candidates.filter(
      (member) => member.kind === leader?.kind || (fitting.length > 0 && !connected.has(member.id) && isPeer(member)),
    );
  }

  #descendants(group: string): readonly Member[] {
    const found: Member[] = [];
    const seen = new Set([group]);
    const pending = (this.#children.get(group) ?? []).toReversed();
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (seen.has(next.id)) continue;
      seen.add(next.id);
      if (kindDirectory.isContainer(next.kind)) pending.push(...(this.#children.get(next.id) ?? []).toReversed());
      else found.push(next);
    }
    return found;
  }
}

/** Negative for clients and routers, zero for code, and positive for data stores, brokers, and third parties. */
const stageOf = (kind: string): number => Math.sign(tierOf(kind) - tierOf("service"));

function isUsualCall(from: string, to: string): boolean {
  if (roleOf(to) === "source") return false;
  if (stageOf(from) < 0) return !(stageOf(to) > 0) && !isConsumerKind(to);
  if (roleOf(from) === "broker") return !(stageOf(to) < 0) && roleOf(to) !== "store";
  return !(stageOf(from) > 0) || roleOf(to) === "replica" || to === "data-warehouse" || from === to;
}
