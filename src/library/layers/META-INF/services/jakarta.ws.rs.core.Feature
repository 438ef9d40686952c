org.justonce.library.LibraryFeature
