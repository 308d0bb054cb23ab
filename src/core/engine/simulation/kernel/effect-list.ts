import type { Effect } from "./effect.ts";
import { growList } from "./grow-arrays.ts";
import { List } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;

export class EffectList {
  length: i32 = 0;
  private effects: List<Effect> = new List<Effect>(INITIAL_CAPACITY);

  at(index: i32): Effect {
    return this.effects[index]!;
  }

  add(effect: Effect): void {
    if (this.length === this.effects.length) {
      this.effects = growList(this.effects, this.length, 2 * this.length);
    }
    this.effects[this.length++] = effect;
  }

  /** Returns false if the effect isn't in the list. */
  remove(effect: Effect): boolean {
    let index = 0;
    while (index < this.length && this.effects[index] !== effect) index++;
    if (index === this.length) return false;
    this.length--;
    for (; index < this.length; index++) this.effects[index] = this.effects[index + 1]!;
    return true;
  }
}
