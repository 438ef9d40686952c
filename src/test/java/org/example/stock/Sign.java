package org.example.stock;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Basic;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Converter;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.MapKeyColumn;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.Map;

/** The sign on a shelf. Its lazy, converted and map attributes make dirty checking difficult. */
@Entity
@Table(name = "sign")
public class Sign {

  /** A value without {@code equals}, so that an unchanged copy looks like a change. */
  public static class Colour implements Serializable {
    private final String name;

    Colour(String name) {
      this.name = name;
    }
  }

  /** Stores a colour by its name. */
  @Converter
  public static class ColourColumn implements AttributeConverter<Colour, String> {
    @Override
    public String convertToDatabaseColumn(Colour colour) {
      return colour.name;
    }

    @Override
    public Colour convertToEntityAttribute(String name) {
      return new Colour(name);
    }
  }

  @Id private String shelf;
  private String title;

  @Basic(fetch = FetchType.LAZY)
  private String story;

  @Convert(converter = ColourColumn.class)
  private Colour colour;

  @ElementCollection
  @CollectionTable(name = "sign_text", joinColumns = @JoinColumn(name = "shelf"))
  @MapKeyColumn(name = "locale")
  @Column(name = "text")
  private Map<String, String> texts;

  public String getShelf() {
    return shelf;
  }

  public String getTitle() {
    return title;
  }

  public void setTitle(String title) {
    this.title = title;
  }

  public String getStory() {
    return story;
  }

  public void setStory(String story) {
    this.story = story;
  }

  public Colour getColour() {
    return colour;
  }

  public Map<String, String> getTexts() {
    return texts;
  }
}
