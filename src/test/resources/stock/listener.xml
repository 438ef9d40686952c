<listener><listener-class>org.justonce.library.WebModuleSetup</listener-class></listener>
