package dev.keelson.dist;

import java.util.regex.Pattern;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Help whose flag descriptions wrap only at spaces. Picocli also wraps after punctuation, which splits paths, URLs and
 * addresses. So punctuation inside a word is disguised as letters while the table is laid out.
 */
final class WholeWordHelp extends Help {
  private static final String PUNCTUATION = ".:";
  private static final String LETTERS = "\u00de\u00fe";
  private static final Pattern INSIDE_A_WORD = Pattern.compile("[" + PUNCTUATION + "](?=\\S)");

  WholeWordHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  @Override
  public IOptionRenderer createDefaultOptionRenderer() {
    var plain = super.createDefaultOptionRenderer();
    return (option, labels, colors) -> {
      var rows = plain.render(option, labels, colors);
      for (var row : rows) {
        row[row.length - 1] = colors.text(disguise(row[row.length - 1].plainString()));
      }
      return rows;
    };
  }

  @Override
  public String optionList() {
    return super.optionList().replace(LETTERS.charAt(0), PUNCTUATION.charAt(0))
        .replace(LETTERS.charAt(1), PUNCTUATION.charAt(1));
  }

  private static String disguise(String text) {
    return INSIDE_A_WORD.matcher(text)
        .replaceAll(mark -> String.valueOf(LETTERS.charAt(PUNCTUATION.indexOf(mark.group()))));
  }
}
