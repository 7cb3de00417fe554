package dev.rollcall.store.filter;

import com.google.re2j.Pattern;
import dev.rollcall.store.filter.Token.Kind;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.wire.InstanceRules;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.semver4j.Semver;

/**
 * Parses tokens into an expression.
 *
 * <pre>
 * or         := and ("or" and)*
 * and        := term ("and" term)*
 * term       := "not" term | "(" or ")" | test
 * test       := VALUE ["not"] "in" name
 *             | name ("==" | "!=") VALUE
 *             | name ("&lt;" | "&lt;=" | "&gt;" | "&gt;=") NUMBER
 *             | "semver" "(" name ")" ("==" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=") VERSION
 *             | name ["not"] ("contains" VALUE | "matches" REGEX)
 *             | name "is" ["not"] "empty"
 * name       := WORD | WORD "[" QUOTED "]"
 * </pre>
 *
 * @param <T> type of the objects that the expression is evaluated for
 */
final class Parser<T> {
  /**
   * The maximum number of characters of a version, the same as for {@code Instance.version}. The
   * library parses versions recursively, so long texts could cause a stack overflow.
   */
  private static final int VERSION_CHARACTERS_MAX = 128;

  /** The steps for comparing two texts, or for a search in a list. */
  private static final long COMPARISON_STEPS = 10;

  private static final long NUMBER_STEPS = 400;

  /** The steps for comparing versions, which the library parses slowly. */
  private static final long VERSION_STEPS = 5_000;

  /** The number of characters that are searched in one step, in the worst case. */
  private static final int CHARACTERS_PER_STEP = 16;

  /** The maximum number of tests in a light filter. */
  private static final int LIGHT_TESTS_MAX = 32;

  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,18}([.][0-9]{1,18})?");

  private final Lexer lexer;
  private final Vocabulary<T> vocabulary;
  private final Regex regex;
  private Token next;
  private int nextEnd;
  private int takenEnd;
  private int depth;
  private int tests;
  private boolean isCostly;
  private String lastName = "";

  Parser(Lexer lexer, Vocabulary<T> vocabulary, Regex regex) {
    this.lexer = lexer;
    this.vocabulary = vocabulary;
    this.regex = regex;
    next = lexer.next();
    nextEnd = lexer.position();
  }

  Expression<T> parse() {
    Expression<T> all = or();
    if (next.kind() != Kind.END) {
      throw expected("'and', 'or' or the end");
    }
    return all;
  }

  /** See {@link Filter#isLight}. */
  boolean isLight() {
    return !isCostly && tests <= LIGHT_TESTS_MAX;
  }

  private Expression<T> or() {
    int start = next.position();
    var parts = new ArrayList<Expression<T>>();
    do {
      parts.add(and());
    } while (takeWord("or"));
    return parts.size() == 1
        ? parts.getFirst()
        : new Expression.Any<>(List.copyOf(parts), textFrom(start));
  }

  private Expression<T> and() {
    var parts = new ArrayList<Expression<T>>();
    do {
      parts.add(term());
    } while (takeWord("and"));
    return parts.size() == 1 ? parts.getFirst() : new Expression.All<>(List.copyOf(parts));
  }

  private Expression<T> term() {
    int start = next.position();
    if (next.is(Kind.WORD, "not")) {
      enterNested();
      take();
      Expression<T> inner = term();
      depth--;
      return new Expression.Not<>(inner, textFrom(start));
    }
    if (next.is(Kind.SYMBOL, "(")) {
      enterNested();
      take();
      Expression<T> inner = or();
      expectSymbol(")");
      depth--;
      return inner;
    }
    BiPredicate<T, FilterWork> test = test();
    tests++;
    return new Expression.Test<>(vocabulary.ofElements(lastName, test), textFrom(start));
  }

  /** Returns the text that was read from this position on, counted from 1. */
  private String textFrom(int position) {
    return lexer.text(position - 1, takenEnd);
  }

  private void enterNested() {
    depth++;
    if (depth > Filter.DEPTH_MAX) {
      throw Lexer.invalid(next.position(), "nested deeper than " + Filter.DEPTH_MAX);
    }
  }

  private BiPredicate<T, FilterWork> test() {
    if (!next.isValue()) {
      throw expected("a name, a value, 'not' or '('");
    }
    Token first = take();
    if (first.is(Kind.WORD, "semver") && next.is(Kind.SYMBOL, "(")) {
      return semver();
    }
    if (takeWord("in")) {
      return contains(selector(take()), first.text());
    }
    if (first.kind() == Kind.QUOTED) {
      return notIn(first);
    }
    if (next.is(Kind.WORD, "not")) {
      return negated(first);
    }
    Selector<T> selector = selector(first);
    if (takeWord("contains")) {
      return contains(selector, value());
    }
    if (takeWord("matches")) {
      return matches(selector, first);
    }
    if (takeWord("is")) {
      boolean isNegated = takeWord("not");
      expectWord("empty");
      BiPredicate<T, FilterWork> isEmpty = isEmpty(selector);
      return isNegated ? isEmpty.negate() : isEmpty;
    }
    return compare(selector, first);
  }

  /** Parses {@code not in}, the only possible operator after a quoted value here. */
  private BiPredicate<T, FilterWork> notIn(Token value) {
    if (!takeWord("not")) {
      throw expected("'in' or 'not in'");
    }
    expectWord("in");
    return contains(selector(take()), value.text()).negate();
  }

  /** Parses an operator that begins with {@code not}, after a word that is a value or a name. */
  private BiPredicate<T, FilterWork> negated(Token first) {
    take();
    if (takeWord("in")) {
      return contains(selector(take()), first.text()).negate();
    }
    Selector<T> selector = selector(first);
    if (takeWord("contains")) {
      return contains(selector, value()).negate();
    }
    if (takeWord("matches")) {
      return matches(selector, first).negate();
    }
    throw expected("'in', 'contains' or 'matches'");
  }

  private BiPredicate<T, FilterWork> compare(Selector<T> selector, Token name) {
    Comparison comparison = comparison();
    Function<T, String> property = text(selector, name);
    if (comparison.isEquality()) {
      String wanted = value();
      boolean isEqual = comparison == Comparison.EQUAL;
      return (object, work) -> {
        work.take(COMPARISON_STEPS);
        return property.apply(object).equals(wanted) == isEqual;
      };
    }
    Token value = next;
    BigDecimal wanted =
        number(value())
            .orElseThrow(() -> Lexer.invalid(value.position(), "not a number: " + value));
    isCostly = true;
    return (object, work) -> {
      work.take(NUMBER_STEPS);
      return number(property.apply(object))
          .filter(number -> comparison.holds(number.compareTo(wanted)))
          .isPresent();
    };
  }

  private BiPredicate<T, FilterWork> semver() {
    expectSymbol("(");
    Token name = take();
    var property = text(selector(name), name);
    expectSymbol(")");
    Comparison comparison = comparison();
    Token value = next;
    Semver wanted =
        version(value())
            .orElseThrow(() -> Lexer.invalid(value.position(), "not a version: " + value));
    isCostly = true;
    return (object, work) -> {
      work.take(VERSION_STEPS);
      return version(property.apply(object))
          .filter(version -> comparison.holds(version.compareTo(wanted)))
          .isPresent();
    };
  }

  private BiPredicate<T, FilterWork> contains(Selector<T> selector, String value) {
    return switch (selector) {
      case Selector.Text<T>(var property) -> {
        isCostly = true;
        yield (object, work) -> {
          String text = property.apply(object);
          work.take(COMPARISON_STEPS + (long) text.length() * value.length() / CHARACTERS_PER_STEP);
          return text.contains(value);
        };
      }
      case Selector.ListOfTexts<T>(var property) ->
          (object, work) -> {
            Collection<?> list = property.apply(object);
            // Only the lists in JSON objects can be longer than the tags of an instance.
            work.take(COMPARISON_STEPS + Math.max(0, list.size() - InstanceRules.TAGS_MAX));
            return list.contains(value);
          };
    };
  }

  private BiPredicate<T, FilterWork> matches(Selector<T> selector, Token name) {
    var property = text(selector, name);
    int position = next.position();
    var pattern = regex.compile(value(), position);
    isCostly = true;
    return (object, work) ->
        pattern.isPresent() && Regex.find(pattern.get(), property.apply(object), work);
  }

  private BiPredicate<T, FilterWork> isEmpty(Selector<T> selector) {
    return switch (selector) {
      case Selector.Text<T>(var property) ->
          (object, work) -> {
            work.take(COMPARISON_STEPS);
            return property.apply(object).isEmpty();
          };
      case Selector.ListOfTexts<T>(var property) ->
          (object, work) -> {
            work.take(COMPARISON_STEPS);
            return property.apply(object).isEmpty();
          };
    };
  }

  private Function<T, String> text(Selector<T> selector, Token name) {
    return switch (selector) {
      case Selector.Text<T>(var property) -> property;
      case Selector.ListOfTexts<T> list ->
          throw Lexer.invalid(
              name.position(), name + " is a list: use 'in', 'contains' or 'is empty'");
    };
  }

  private Selector<T> selector(Token name) {
    if (name.kind() != Kind.WORD) {
      throw Lexer.invalid(name.position(), "a name is expected, not " + name);
    }
    lastName = name.text();
    var map = vocabulary.map(lastName);
    if (map.isPresent() && next.is(Kind.SYMBOL, "[")) {
      take();
      Token key = take();
      if (key.kind() != Kind.QUOTED) {
        throw Lexer.invalid(key.position(), "a key in quotes is expected, not " + key);
      }
      expectSymbol("]");
      return map.get().apply(key.text());
    }
    return vocabulary
        .property(name.text())
        .orElseThrow(() ->
            Lexer.invalid(
                name.position(), "unknown name " + name + "; the names are " + vocabulary.names()));
  }

  private Comparison comparison() {
    Token symbol = next;
    if (symbol.kind() == Kind.SYMBOL) {
      for (Comparison each : Comparison.values()) {
        if (each.symbol().equals(symbol.text())) {
          take();
          return each;
        }
      }
    }
    throw expected("'==', '!=', 'contains', 'matches', 'is', 'in' or a comparison");
  }

  private String value() {
    if (!next.isValue()) {
      throw expected("a value");
    }
    return take().text();
  }

  private Token take() {
    Token taken = next;
    takenEnd = nextEnd;
    next = lexer.next();
    nextEnd = lexer.position();
    return taken;
  }

  private boolean takeWord(String word) {
    boolean isNext = next.is(Kind.WORD, word);
    if (isNext) {
      take();
    }
    return isNext;
  }

  private void expectWord(String word) {
    if (!takeWord(word)) {
      throw expected("'" + word + "'");
    }
  }

  private void expectSymbol(String symbol) {
    if (!next.is(Kind.SYMBOL, symbol)) {
      throw expected("'" + symbol + "'");
    }
    take();
  }

  private InvalidRequest expected(String what) {
    return Lexer.invalid(next.position(), what + " is expected, not " + next);
  }

  private static Optional<BigDecimal> number(String text) {
    return NUMBER.matches(text) ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  /** Parses a version; also accepts a leading v and a missing patch number. */
  private static Optional<Semver> version(String text) {
    return text.length() > VERSION_CHARACTERS_MAX
        ? Optional.empty()
        : Optional.ofNullable(Semver.coerce(text));
  }
}
